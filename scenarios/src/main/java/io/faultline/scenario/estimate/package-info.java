/// Estimates the probability of rare events by multilevel splitting or plain Monte Carlo.
package io.faultline.scenario.estimate;

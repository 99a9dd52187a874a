/// Publicly reported incidents reproduced as scenarios: their descriptions, their documentation
/// pages, and a check that the simulated runs match the descriptions.
package io.faultline.scenario.museum;

/// The program of the training run from which Faultline builds its start-up caches.
package io.faultline.training;

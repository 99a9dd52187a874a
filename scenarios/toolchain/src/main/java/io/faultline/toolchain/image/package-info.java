/// Fetches container images from archives, OCI directories, the user's engine and registries, and
/// unpacks them into the user's cache. [ImageStore] is the entry point.
package io.faultline.toolchain.image;

package io.faultline.scenario.init;

import java.lang.classfile.Signature;
import java.util.List;
import java.util.Optional;

/// An HTTP endpoint of a controller.
///
/// @param method `GET` or `POST`
/// @param headers the request headers that it reads
/// @param parameters the query parameters that it reads
/// @param body the type of the request body
/// @param result the type that it returns
record HttpRoute(
        String method,
        String path,
        List<String> headers,
        List<String> parameters,
        Optional<Signature> body,
        Signature result) {

    @Override
    public String toString() {
        return method + " " + path;
    }
}

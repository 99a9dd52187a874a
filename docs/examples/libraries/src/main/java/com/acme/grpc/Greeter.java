package com.acme.grpc;

import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.program.Machine;
import io.faultline.model.program.Program;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// A gRPC service that greets.
public record Greeter(@Setting("where it runs") NodeId node) implements Program {

    private static final Marshaller<String> TEXT =
            new Marshaller<>() {
                @Override
                public InputStream stream(String text) {
                    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
                }

                @Override
                public String parse(InputStream in) {
                    try {
                        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
            };

    /// The code that the protobuf compiler generates for `rpc Greet(Name) returns (Greeting)`.
    static final MethodDescriptor<String, String> GREET =
            MethodDescriptor.<String, String>newBuilder()
                    .setType(MethodType.UNARY)
                    .setFullMethodName("acme.Greeter/Greet")
                    .setRequestMarshaller(TEXT)
                    .setResponseMarshaller(TEXT)
                    .build();

    @Override
    public void main(Machine machine) {
        MachineChannel.serve(
                machine,
                ServerServiceDefinition.builder("acme.Greeter")
                        .addMethod(
                                GREET,
                                ServerCalls.asyncUnaryCall((name, greeting) -> {
                                    greeting.onNext("hello, " + name);
                                    greeting.onCompleted();
                                }))
                        .build());
    }
}

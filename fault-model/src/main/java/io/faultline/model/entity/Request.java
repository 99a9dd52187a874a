package io.faultline.model.entity;

import io.faultline.kernel.entity.RoutedMethod;
import io.faultline.model.observation.EntityObserved.MessageReceived;

/// The message that calls a method of an entity.
final class Request extends EntityMessage {
    /// Null for a one-way call.
    private final Rpc rpc;

    private Request(
            EntityHost from, EntityHost to, RoutedMethod method, Arguments values, Rpc rpc) {
        super(from, to, method, values);
        this.rpc = rpc;
    }

    /// Sends a call and, if it is an RPC, waits for its result.
    static Object send(Incarnation caller, EntityHost to, RoutedMethod method, Object[] arguments) {
        var from = caller.host();
        caller.loop().noteSend();
        from.deployment().actions().count(from);
        var type = to.group().type().messageType(method.name(), arguments);
        countItems(from, arguments);
        var values = Arguments.of(method.parameterNames(), arguments).typed(type);
        var rpc = method.isBlocking() ? new Rpc(caller, to, method, type) : null;
        from.deployment().traffic().noteMessage(from, to, method, arguments);
        new Request(from, to, method, values, rpc).send();
        return rpc == null ? null : rpc.awaitResult();
    }

    private static void countItems(EntityHost from, Object[] arguments) {
        int items = 0;
        for (var argument : arguments) {
            items += Values.itemsIn(argument);
        }
        if (items > 0) {
            from.deployment().countItems(from, items);
        }
    }

    @Override
    public void run() {
        var receiver = to.incarnation().orElseThrow();
        receiver.noteMessage(from);
        receiver.observeTraffic(
                new MessageReceived(from.toString(), method.name(), values, rpc != null, age()));
        receiver.loop()
                .run(
                        method.name(),
                        () -> {
                            var entity = receiver.entity();
                            var arguments = values.copyFor(entity);
                            if (rpc == null) {
                                method.invoke(entity, arguments);
                            } else {
                                rpc.respondWith(() -> method.invoke(entity, arguments));
                            }
                        });
    }
}

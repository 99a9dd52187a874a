package io.faultline.scenario.init;

import java.lang.classfile.Signature;
import java.lang.classfile.Signature.ArrayTypeSig;
import java.lang.classfile.Signature.BaseTypeSig;
import java.lang.classfile.Signature.ClassTypeSig;
import java.lang.classfile.Signature.TypeArg;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An HTTP client for a POST route and the GET route that lists what it stores, as far as their
/// signatures reveal the requests.
final class ClientDraft {

    static final String ID = "$id";

    private static final Set<String> COLLECTIONS =
            Set.of("List", "Set", "SortedSet", "Collection", "Iterable", "Flux");
    private static final Set<String> WRAPPERS =
            Set.of("ResponseEntity", "Mono", "CompletableFuture", "CompletionStage");
    private static final Set<String> NUMBERS =
            Set.of("Integer", "Long", "Short", "Double", "Float", "BigDecimal", "BigInteger");

    /// Parts of the names of fields and headers that identify a request, the most likely first.
    private static final List<String> KEYS = List.of("idempotency", "requestid", "key");

    final HttpRoute write;
    final HttpRoute list;

    /// What the user has to complete before the client can work.
    final List<String> gaps = new ArrayList<>();

    private final Map<String, Object> headers = new LinkedHashMap<>();
    private final Map<String, Object> json = new LinkedHashMap<>();
    private final Map<String, Object> query = new LinkedHashMap<>();

    /// The header, field or parameter that carries the id.
    private final Optional<String> carrier;

    private final Optional<String> ids;

    private ClientDraft(Controllers controllers, HttpRoute write, HttpRoute list) {
        this.write = write;
        this.list = list;
        write.headers().forEach(name -> headers.put(name, "test"));
        write.parameters().forEach(name -> query.put(name, "1"));
        var fields = write.body().map(controllers::fields).orElse(Map.of());
        fields.forEach((name, type) -> example(type).ifPresent(value -> json.put(name, value)));
        if (write.body().isPresent() && json.isEmpty()) {
            gaps.add("give write the json that %s expects, with %s in it".formatted(write, ID));
        }
        var element = element(list.result()).orElseThrow();
        var listed = texts(controllers.fields(element));
        var sent = Stream.concat(texts(fields).stream(), write.parameters().stream()).toList();
        carrier =
                key(write.headers())
                        .or(() -> key(sent))
                        .or(() -> sent.stream().filter(listed::contains).findFirst())
                        .or(() -> sent.stream().findFirst());
        carrier.ifPresentOrElse(
                name -> Stream.of(headers, json, query).forEach(part -> part.replace(name, ID)),
                () -> gaps.add("put %s into the request to %s".formatted(ID, write)));
        // A generated primary key that is sent anyway turns an insert into an update.
        json.entrySet()
                .removeIf(field -> field.getKey().equals("id") && !ID.equals(field.getValue()));
        ids = carrier.filter(listed::contains).or(() -> key(listed).filter(_ -> isIdempotent()));
        if (ids.isEmpty() && !name(element).equals("String")) {
            gaps.add(
                    "give list the JSONPath of the ids in the response to %s, as in ids: \"$[*].key\""
                            .formatted(list));
        }
        if (!list.parameters().isEmpty() || !list.headers().isEmpty()) {
            gaps.add("give list the parameters and headers that %s requires".formatted(list));
        }
    }

    /// A draft for each POST route whose path also has a GET route that returns a collection.
    static List<ClientDraft> of(Controllers controllers) {
        var routes = controllers.routes();
        var drafts = new ArrayList<ClientDraft>();
        for (var write : routes) {
            routes.stream()
                    .filter(_ -> write.method().equals("POST"))
                    .filter(list -> list.method().equals("GET") && list.path().equals(write.path()))
                    .filter(list -> element(list.result()).isPresent())
                    .findFirst()
                    .ifPresent(list -> drafts.add(new ClientDraft(controllers, write, list)));
        }
        return drafts;
    }

    /// Whether the request has an idempotency key. Without one, a retry is a second write.
    boolean isIdempotent() {
        return key(carrier.stream().toList()).isPresent();
    }

    /// The assumption that the signatures cannot confirm.
    String assumption() {
        return "%s must return the %s of every %s, without paging"
                .formatted(list, carrier.orElse("id"), write);
    }

    /// The settings `write` and `list`.
    ///
    /// @param prefix the application's context path
    Map<String, Object> requests(String prefix) {
        var parameters =
                query.entrySet().stream()
                        .map(it -> it.getKey() + "=" + it.getValue())
                        .collect(Collectors.joining("&", "?", ""));
        var post = new LinkedHashMap<String, Object>();
        post.put("post", prefix + write.path() + (query.isEmpty() ? "" : parameters));
        post.put("headers", headers);
        post.put("json", json);
        post.values().removeIf(Map.of()::equals);
        var get = new LinkedHashMap<String, Object>();
        get.put("get", prefix + list.path());
        ids.ifPresent(field -> get.put("ids", "$[*]." + field));
        var requests = new LinkedHashMap<String, Object>();
        requests.put("write", post);
        requests.put("list", get);
        return requests;
    }

    private static Optional<String> key(List<String> names) {
        return KEYS.stream()
                .flatMap(key ->
                        names.stream()
                                .filter(name -> plain(name).contains(key))
                                .filter(name -> !plain(name).endsWith("apikey")))
                .findFirst();
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    private static List<String> texts(Map<String, Signature> fields) {
        return fields.keySet().stream()
                .filter(it -> name(fields.get(it)).equals("String"))
                .toList();
    }

    private static Optional<Object> example(Signature type) {
        if (type instanceof BaseTypeSig base) {
            return base.baseType() == 'Z' ? Optional.of(true) : Optional.of(1);
        }
        return switch (name(type)) {
            case "String" -> Optional.of("test");
            case "Boolean" -> Optional.of(true);
            case String other -> Optional.<Object>of(1).filter(_ -> NUMBERS.contains(other));
        };
    }

    /// The type of the elements of a collection.
    private static Optional<Signature> element(Signature type) {
        if (type instanceof ArrayTypeSig array) {
            return Optional.of(array.componentSignature());
        }
        if (!(type instanceof ClassTypeSig generic)
                || generic.typeArgs().size() != 1
                || !(generic.typeArgs().getFirst() instanceof TypeArg.Bounded argument)) {
            return Optional.empty();
        }
        return WRAPPERS.contains(name(type))
                ? element(argument.boundType())
                : Optional.<Signature>of(argument.boundType())
                        .filter(_ -> COLLECTIONS.contains(name(type)));
    }

    private static String name(Signature type) {
        return type instanceof ClassTypeSig named ? named.classDesc().displayName() : "";
    }
}

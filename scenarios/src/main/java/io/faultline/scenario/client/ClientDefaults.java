package io.faultline.scenario.client;

import io.faultline.driver.Placeholders;
import io.faultline.model.fault.ProgramFault;
import io.faultline.scenario.format.JsonText;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Fills in the defaults of a scenario file that declares `clients`, by rewriting its YAML tree.
/// The rewrite is idempotent: the result does not change when it is written and read again.
public final class ClientDefaults {

    private static final String CLIENTS_KEY = "clients";

    private ClientDefaults() {}

    /// Hides the placeholders of requests from the substitution of parameters.
    public static Mapping escapePlaceholders(Mapping scenario) {
        return scenario.get(CLIENTS_KEY)
                .map(it ->
                        scenario.with(
                                CLIENTS_KEY,
                                mapValues(
                                        it, client -> escapeNode(client, savedValueNames(client)))))
                .orElse(scenario);
    }

    private static List<String> savedValueNames(Yaml client) {
        var steps =
                client instanceof Mapping settings
                                && settings.get("setup").orElse(null) instanceof Yaml setup
                        ? asList(setup)
                        : List.<Yaml>of();
        return steps.stream()
                .flatMap(it ->
                        it instanceof Mapping step
                                        && step.get("save").orElse(null) instanceof Mapping save
                                ? save.entries().stream()
                                : Stream.empty())
                .map(Entry::name)
                .toList();
    }

    /// A single value stands for a list of one.
    static List<Yaml> asList(Yaml node) {
        return node instanceof Sequence(_, var items) ? items : List.of(node);
    }

    private static Yaml escapeNode(Yaml node, List<String> saved) {
        return switch (node) {
            case Scalar(var place, var text, var type) ->
                    new Scalar(place, Placeholders.escape(text, saved), type);
            case Sequence(var place, var items) ->
                    new Sequence(place, items.stream().map(it -> escapeNode(it, saved)).toList());
            case Mapping mapping -> mapValues(mapping, it -> escapeNode(it, saved));
        };
    }

    /// Adds the hosts of the clients and the defaults for phases, latency and swarm, and turns
    /// `json` into text.
    public static Mapping applyDefaults(Mapping scenario) {
        if (!(scenario.get(CLIENTS_KEY).orElse(null) instanceof Mapping clients)) {
            return scenario;
        }
        var filled =
                scenario.with(
                        CLIENTS_KEY,
                        mapValues(
                                clients,
                                client -> mapValues(client, ClientDefaults::withJsonAsText)));
        filled =
                updateSection(
                        filled,
                        "phases",
                        phases ->
                                withDefault(
                                        withDefault(
                                                withDefault(phases, "chaos", "30s"),
                                                "quiet",
                                                "15s"),
                                        "verify",
                                        "15s"));
        if (!(filled.get("topology").orElse(null) instanceof Mapping topology
                && topology.get("names").orElse(null) instanceof Sequence(var place, var names))) {
            return filled;
        }
        var programHosts = ProgramClients.hosts(scenario, clients);
        var servers =
                names.stream()
                        .filter(it ->
                                !(it instanceof Scalar name
                                        && (clients.get(name.text()).isPresent()
                                                || programHosts.contains(name.text()))))
                        .toList();
        var all =
                topology.with(
                        "names", new Sequence(place, withClientHosts(names, scenario, clients)));
        filled =
                filled.with(
                        "topology",
                        updateSection(
                                all, "network", network -> withDefault(network, "latency", "1ms")));
        return filled.get("swarm").orElse(null) instanceof Mapping swarm
                ? filled.with(
                        "swarm",
                        withDefault(
                                withDefault(swarm, "nodes", servers),
                                "kinds",
                                ProgramFault.DEFAULT_SWARM_KINDS.stream()
                                        .<Yaml>map(kind ->
                                                new Scalar(swarm.place(), kind, Yaml.Type.TEXT))
                                        .toList()))
                : filled;
    }

    private static Yaml withJsonAsText(Yaml node) {
        if (node instanceof Sequence(var place, var requests)) {
            return new Sequence(
                    place, requests.stream().map(ClientDefaults::withJsonAsText).toList());
        }
        return node instanceof Mapping request && request.get("json").isPresent()
                ? request.with("json", JsonText.convertToJson(request.get("json").get()))
                : node;
    }

    private static List<Yaml> withClientHosts(List<Yaml> given, Mapping scenario, Mapping clients) {
        var names = new ArrayList<>(given);
        for (var client : clients.entries()) {
            if (client.value() instanceof Mapping settings
                    && !ProgramClients.hasOnlyChecks(settings)
                    && given.stream()
                            .noneMatch(it ->
                                    it instanceof Scalar name
                                            && name.text().equals(client.name()))) {
                names.add(client.key());
            }
        }
        ProgramClients.queryHosts(scenario, clients).stream()
                .filter(host ->
                        given.stream()
                                .noneMatch(it ->
                                        it instanceof Scalar name
                                                && name.text().equals(host.text())))
                .forEach(names::add);
        return names;
    }

    private static Yaml mapValues(Yaml node, UnaryOperator<Yaml> change) {
        return node instanceof Mapping(var place, var entries)
                ? new Mapping(
                        place,
                        entries.stream()
                                .map(it -> new Entry(it.key(), change.apply(it.value())))
                                .toList())
                : node;
    }

    private static Mapping updateSection(
            Mapping parent, String key, UnaryOperator<Mapping> change) {
        var completed = parent.completed(key, new Mapping(parent.place(), List.of()));
        return completed.get(key).orElseThrow() instanceof Mapping section
                ? completed.with(key, change.apply(section))
                : parent;
    }

    /// An empty list means the default too.
    private static Mapping withDefault(Mapping section, String key, List<Yaml> items) {
        boolean isEmpty =
                section.get(key).orElse(null) instanceof Sequence(_, var given) && given.isEmpty();
        return (isEmpty ? section.with(key, null) : section)
                .completed(key, new Sequence(section.place(), items));
    }

    private static Mapping withDefault(Mapping section, String key, String value) {
        return section.completed(key, new Scalar(section.place(), value, Yaml.Type.TEXT));
    }
}

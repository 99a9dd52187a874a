package io.faultline.toolchain.image;

import io.faultline.toolchain.BuildEnvironment;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses a proxy by `HTTPS_PROXY` and `NO_PROXY`, as Docker does. Without them, the JVM's
/// settings apply.
record Proxies(BuildEnvironment environment) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    /// @param proxy empty for the JVM's choice
    record Route(Optional<Proxy> proxy, Optional<Login> login) {
        static final Route DIRECT = new Route(Optional.of(Proxy.NO_PROXY), Optional.empty());
    }

    /// Decides by the text alone, because a name that resolves to loopback today may not tomorrow.
    static boolean isLoopback(URI uri) {
        return "localhost".equalsIgnoreCase(uri.getHost())
                || parseIpLiteral(uri.getHost()).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    Route routeTo(URI target) {
        if (isLoopback(target)) {
            return Route.DIRECT;
        }
        var setting = upperOrLowerCaseVariable("HTTPS_PROXY");
        if (setting.isEmpty()) {
            return new Route(Optional.empty(), Optional.empty());
        }
        boolean isExempt =
                Stream.of(upperOrLowerCaseVariable("NO_PROXY").orElse("").split(","))
                        .anyMatch(it ->
                                matchesNoProxyRule(it.strip().toLowerCase(Locale.ROOT), target));
        return isExempt ? Route.DIRECT : parseRoute(setting.get());
    }

    private Optional<String> upperOrLowerCaseVariable(String name) {
        return environment.get(name).or(() -> environment.get(name.toLowerCase(Locale.ROOT)));
    }

    private static Route parseRoute(String setting) {
        try {
            var uri = new URI(setting.contains("://") ? setting : "http://" + setting);
            if ("http".equalsIgnoreCase(uri.getScheme()) && uri.getHost() != null) {
                var address =
                        InetSocketAddress.createUnresolved(
                                uri.getHost(), uri.getPort() < 0 ? HTTP_PORT : uri.getPort());
                return new Route(
                        Optional.of(new Proxy(Proxy.Type.HTTP, address)),
                        Optional.ofNullable(uri.getUserInfo())
                                .map(it -> it.split(":", 2))
                                .map(it -> new Login(it[0], it.length == 2 ? it[1] : "")));
            }
        } catch (URISyntaxException | IllegalArgumentException _) {
            // Its message would show the proxy's password.
        }
        throw ImageException.of(
                "HTTPS_PROXY is not of the form http://[USER:PASSWORD@]HOST:PORT; correct it, or"
                        + " pull the image with Docker or Podman");
    }

    /// @param rule `*`, a domain with or without a port, an address, or a network in CIDR notation
    private static boolean matchesNoProxyRule(String rule, URI target) {
        var host = target.getHost().toLowerCase(Locale.ROOT);
        var network = rule.split("/", 2);
        if (network.length == 2) {
            return parseIpLiteral(network[0])
                    .flatMap(base ->
                            parseIpLiteral(host).filter(it -> isInNetwork(it, base, network[1])))
                    .isPresent();
        }
        var domain = "." + rule.replaceFirst("^\\*?\\.", "");
        int port = target.getPort() < 0 ? HTTPS_PORT : target.getPort();
        return rule.equals("*")
                || ("." + host).endsWith(domain)
                || ("." + host + ":" + port).endsWith(domain);
    }

    private static boolean isInNetwork(InetAddress address, InetAddress base, String prefixLength) {
        var difference =
                new BigInteger(1, address.getAddress()).xor(new BigInteger(1, base.getAddress()));
        return address.getClass() == base.getClass()
                && prefixLength.matches("\\d{1,3}")
                && difference.bitLength()
                        <= base.getAddress().length * Byte.SIZE - Integer.parseInt(prefixLength);
    }

    private static Optional<InetAddress> parseIpLiteral(String host) {
        try {
            return Optional.ofNullable(host).map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}

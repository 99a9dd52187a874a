package io.faultline.linux.abi;

import static io.faultline.linux.Errno.EAFNOSUPPORT;
import static io.faultline.linux.abi.Support.SUPPORTED;
import static io.faultline.linux.abi.Support.partial;
import static io.faultline.linux.abi.Support.refused;
import static io.faultline.linux.abi.Support.unsupportedOptional;

import java.util.List;

/// The address families of `socket(2)`.
public enum AddressFamily implements Feature.Numbered {
    AF_UNIX(1),
    AF_INET(2, partial("TCP and UDP; MPTCP is plain TCP")),
    AF_INET6(
            10,
            partial("only the wildcard and IPv4-mapped addresses, as in a container by default")),
    AF_NETLINK(16, partial("`NETLINK_ROUTE`, to list interfaces and addresses")),
    AF_PACKET(17, refused(EAFNOSUPPORT));

    public static final FeatureTable<AddressFamily> TABLE =
            new FeatureTable<>("family", List.of(values()), unsupportedOptional(EAFNOSUPPORT));

    private final int number;
    private final Support support;

    AddressFamily(int number) {
        this(number, SUPPORTED);
    }

    AddressFamily(int number, Support support) {
        this.number = number;
        this.support = support;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public Support support() {
        return support;
    }
}

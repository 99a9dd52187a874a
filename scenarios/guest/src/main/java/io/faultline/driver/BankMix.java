package io.faultline.driver;

import io.faultline.driver.ClientSession.Decoder;
import io.faultline.model.script.Action;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// The bank workload of the test client, as in Jepsen: transfers small amounts between random
/// accounts, and sometimes reads all balances, whose total must stay constant.
final class BankMix implements OperationMix {

    private static final int MAX_AMOUNT = 5;
    private static final int CALLS_PER_READ = 5;

    private final UniqueIds ids;
    private final List<String> accounts;
    private final ServiceOperation transfer;
    private final ServiceOperation balances;
    private boolean knowsTotal;

    BankMix(UniqueIds ids, List<String> accounts, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        this.accounts = accounts;
        transfer = endpoints.get("transfer");
        balances = endpoints.get("balances");
    }

    @Override
    public void prepare(ClientSession session) throws RequestException, InterruptedException {
        if (!knowsTotal) {
            for (var server : balances.servers()) {
                var response = balances.send(server, Map.of());
                balances.shape().learn(response);
                if (balances.values(response).size() < accounts.size()) {
                    throw RequestException.rejected(
                            "'balances' must return a number for each of the %s accounts; check 'values'; got %s"
                                    .formatted(
                                            accounts.size(),
                                            RequestException.quote(response.getFirst())));
                }
            }
            read(session, balances.servers().getFirst());
            knowsTotal = true;
        }
        transfer(session);
    }

    private void transfer(ClientSession session) throws RequestException, InterruptedException {
        var random = ThreadLocalRandom.current();
        int index = random.nextInt(accounts.size());
        var from = accounts.get(index);
        var to = accounts.get((index + random.nextInt(1, accounts.size())) % accounts.size());
        var amount = Integer.toString(1 + random.nextInt(MAX_AMOUNT));
        session.call(
                String.join(" ", "transfer", ids.client(), from, to, amount),
                transfer,
                Map.of(
                        Placeholders.ID,
                        ids.client() + "-" + ids.nextNumber(),
                        Placeholders.FROM,
                        from,
                        Placeholders.TO,
                        to,
                        Placeholders.AMOUNT,
                        amount),
                Decoder.NO_RESULT);
    }

    private void read(ClientSession session, String server)
            throws RequestException, InterruptedException {
        session.call(
                "balances " + ids.client() + " " + server,
                balances,
                List.of(server),
                Map.of(),
                this::extractBalances);
    }

    private String extractBalances(List<String> response) throws RequestException {
        var values = balances.values(response);
        if (values.isEmpty() && !response.stream().allMatch(balances.shape()::matches)) {
            throw RequestException.unreadable(
                    "'balances' must return numbers; got "
                            + RequestException.quote(response.getFirst()));
        }
        try {
            return String.join(
                    " ", values.stream().map(it -> new BigDecimal(it).toString()).toList());
        } catch (NumberFormatException _) {
            throw RequestException.unreadable(
                    "'balances' must return numbers; check 'values'; got "
                            + RequestException.quote(response.getFirst()));
        }
    }

    @Override
    public void write(ClientSession session) throws RequestException, InterruptedException {
        transfer(session);
    }

    @Override
    public void step(ClientSession session) throws RequestException, InterruptedException {
        var random = ThreadLocalRandom.current();
        if (random.nextInt(CALLS_PER_READ) == 0) {
            read(session, balances.servers().get(random.nextInt(balances.servers().size())));
        } else {
            transfer(session);
        }
    }

    @Override
    public List<Action> finalReads() {
        return balances.servers().stream()
                .<Action>map(server -> session -> read(session, server))
                .toList();
    }
}

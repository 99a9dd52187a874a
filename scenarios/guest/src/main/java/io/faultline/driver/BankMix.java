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
    private final ServiceOperation balancesOperation;
    private boolean knowsTotal;

    BankMix(UniqueIds ids, List<String> accounts, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        this.accounts = accounts;
        transfer = endpoints.get("transfer");
        balancesOperation = endpoints.get("balances");
    }

    @Override
    public void warmUp(ClientSession session) throws RequestException, InterruptedException {
        if (!knowsTotal) {
            for (var server : balancesOperation.servers()) {
                var response = balancesOperation.send(server, Map.of());
                balancesOperation.responseShape().learn(response);
                if (balancesOperation.selectValues(response).size() < accounts.size()) {
                    throw RequestException.rejected(
                            "'balances' must return a number for each of the %s accounts; check 'values'; got %s"
                                    .formatted(
                                            accounts.size(),
                                            RequestException.quoteExcerpt(response.getFirst())));
                }
            }
            readBalances(session, balancesOperation.servers().getFirst());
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
                String.join(" ", "transfer", ids.clientName(), from, to, amount),
                transfer,
                Map.of(
                        Placeholders.ID,
                        ids.clientName() + "-" + ids.nextNumber(),
                        Placeholders.FROM,
                        from,
                        Placeholders.TO,
                        to,
                        Placeholders.AMOUNT,
                        amount),
                Decoder.NO_RESULT);
    }

    private void readBalances(ClientSession session, String server)
            throws RequestException, InterruptedException {
        session.call(
                "balances " + ids.clientName() + " " + server,
                balancesOperation,
                List.of(server),
                Map.of(),
                this::extractBalances);
    }

    private String extractBalances(List<String> response) throws RequestException {
        var values = balancesOperation.selectValues(response);
        if (values.isEmpty()
                && !response.stream().allMatch(balancesOperation.responseShape()::matches)) {
            throw RequestException.unreadableResponse(
                    "'balances' must return numbers; got "
                            + RequestException.quoteExcerpt(response.getFirst()));
        }
        try {
            return String.join(
                    " ", values.stream().map(it -> new BigDecimal(it).toString()).toList());
        } catch (NumberFormatException _) {
            throw RequestException.unreadableResponse(
                    "'balances' must return numbers; check 'values'; got "
                            + RequestException.quoteExcerpt(response.getFirst()));
        }
    }

    @Override
    public void sendWrite(ClientSession session) throws RequestException, InterruptedException {
        transfer(session);
    }

    @Override
    public void runNextOperation(ClientSession session)
            throws RequestException, InterruptedException {
        var random = ThreadLocalRandom.current();
        if (random.nextInt(CALLS_PER_READ) == 0) {
            readBalances(
                    session,
                    balancesOperation
                            .servers()
                            .get(random.nextInt(balancesOperation.servers().size())));
        } else {
            transfer(session);
        }
    }

    @Override
    public List<Action> finalReads() {
        return balancesOperation.servers().stream()
                .<Action>map(server -> session -> readBalances(session, server))
                .toList();
    }
}

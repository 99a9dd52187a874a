package io.faultline.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorBodyTest {

    private static final String MUTATION =
            "{\"query\":\"mutation { add { id userErrors { message } } }\"}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"errors\":[{\"message\":\"down\"}],\"data\":null}",
                "{\"data\":{\"add\":{\"id\":null,\"userErrors\":[{\"message\":\"taken\"}]}}}",
                "{\"data\":{\"add\":{\"__typename\":\"ConflictError\"}}}",
                "{\"jsonrpc\":\"2.0\",\"error\":{\"code\":-32603},\"id\":1}",
                "[{\"jsonrpc\":\"2.0\",\"error\":{\"code\":-32603},\"id\":1}]",
                "{\"jsonrpc\":\"2.0\",\"result\":false,\"id\":1}",
                "{\"ok\":false}",
                "{\"ok\":0}",
                "{\"success\":false}",
                "{\"status\":\"FAILED\"}",
                "{\"errcode\":40001}",
                "{\"Error\":\"down\"}",
                "{\"error_message\":\"down\"}",
                "ERROR: the store is down",
                "<s:Envelope xmlns:s='x'><s:Body><s:Fault/></s:Body></s:Envelope>",
                "<?xml version='1.0'?><methodResponse><fault/></methodResponse>"
            })
    void theUsualFormsOfAnErrorAreRecognised(String body) {
        assertThat(ErrorBody.isWriteError(body, MUTATION)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "ok", "errand-7",
                        "{\"errors\":[],\"data\":{\"add\":{\"id\":1,\"userErrors\":[]}}}",
                "{\"result\":7,\"error\":null}", "{\"error\":false}", "{\"error\":\"\"}",
                        "{\"errcode\":0,\"errmsg\":\"ok\"}",
                "{\"title\":\"error\",\"done\":false}", "{\"took\":3,\"errors\":false}",
                        "<result><errors/></result>", "<p>no error<br>"
            })
    void aSuccessThatMentionsErrorsIsNoError(String body) {
        assertThat(ErrorBody.isWriteError(body, MUTATION)).isFalse();
    }

    @Test
    void anErrorFieldEchoedFromTheRequestIsNotAnError() {
        var item = "{\"error\":\"disk full\"}";

        assertThat(ErrorBody.isWriteError(item, item)).isFalse();
    }
}

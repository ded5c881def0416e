package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.github.benmanes.caffeine.cache.Cache;
import io.memberlist.manual.ExistingApplication.Audit;
import io.memberlist.manual.ExistingApplication.Orders;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.springframework.cache.CacheManager;
import org.springframework.http.HttpHeaders;

/** What the owner of {@link ExistingApplication} relies on. */
record ExistingBehaviour(Application application) {

  private static final String ORDER = "{\"order_id\":7}";

  Stream<Executable> checks() {
    var clients = bean(ExistingClients.class);
    return Stream.of(
        check("a URL without a login", () -> status("/orders/latest"), 401),
        check("an endpoint without a login", () -> status("/actuator/info"), 401),
        check(
            "a browser without a login",
            () -> application.get("/orders/latest", "Accept", "text/html").statusCode(),
            302),
        check(
            "the login form has a CSRF token",
            () -> application.get("/login", "Accept", "text/html").body().contains("_csrf"),
            true),
        check("the JSON of an answer", () -> asClerk("/orders/latest").body(), ORDER),
        check(
            "the plain client",
            () -> clients.post("mail.invalid"),
            "mail.invalid [for-mail] " + ORDER),
        check(
            "the client of stock",
            () -> clients.post("stock"),
            "stock.invalid [for-stock] " + ORDER),
        check(
            "the client of billing",
            () -> clients.post("billing"),
            "billing.invalid [for-billing] " + ORDER),
        check("an @Async method", this::tenantAndThread, "acme in background"),
        check("the aspect sees a call", this::isAudited, true),
        check("an exposed endpoint", () -> asClerk("/actuator/info").statusCode(), 200),
        check("a hidden endpoint", () -> asClerk("/actuator/env").statusCode(), 404),
        check("the hidden endpoint busenv", () -> asClerk("/actuator/busenv").statusCode(), 404),
        check("the liveness probe", () -> status("/actuator/health/liveness"), 200),
        check("the readiness probe", () -> status("/actuator/health/readiness"), 200),
        check("the probe's own indicator", () -> status("/actuator/health/readiness/ping"), 200),
        check("what makes revoked tokens expire", this::limitsOfRevokedTokens, List.of()));
  }

  private static Executable check(String what, Supplier<Object> actual, Object expected) {
    return () -> {
      Object value = assertDoesNotThrow(() -> actual.get(), what);
      assertThat(value).as(what).isEqualTo(expected);
    };
  }

  /** Sends a request as the application's user, who is no operator. */
  HttpResponse<String> asClerk(String path) {
    var login = HttpHeaders.encodeBasicAuth("clerk", "secret", UTF_8);
    return application.get(path, "Authorization", "Basic " + login);
  }

  private int status(String path) {
    return application.get(path, "Accept", "application/json").statusCode();
  }

  private String tenantAndThread() {
    ExistingApplication.TENANT.set("acme");
    try {
      return bean(Orders.class).tenantAndThread().join();
    } finally {
      ExistingApplication.TENANT.remove();
    }
  }

  private boolean isAudited() {
    var called = bean(Audit.class).called;
    called.clear();
    bean(Orders.class).latest();
    return called.contains("latest");
  }

  private List<String> limitsOfRevokedTokens() {
    var cache = bean(CacheManager.class).getCache("revoked-tokens");
    var policy = ((Cache<?, ?>) cache.getNativeCache()).policy();
    return Stream.of(
            policy.eviction().map(size -> "a size of " + size.getMaximum()),
            policy.expireAfterWrite().map(time -> time.getExpiresAfter() + " after a write"),
            policy.expireAfterAccess().map(time -> time.getExpiresAfter() + " after an access"),
            policy.expireVariably().map(time -> "a time for each entry"))
        .flatMap(Optional::stream)
        .toList();
  }

  private <T> T bean(Class<T> type) {
    return application.context().getBean(type);
  }
}

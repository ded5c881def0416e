package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.Selector.Match;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.lang.Nullable;

/**
 * Web extension of {@link MemberlistEndpoint} that maps paths and HTTP status codes.
 *
 * <p>Each operation takes the whole path as one array. If the first segment had its own selector,
 * Spring Boot would repeat it in the array on WebFlux, and since Spring Boot 4.2 also on Web MVC.
 */
@SuppressWarnings("deprecation") // Spring Boot 3.5 needs Spring's @Nullable on optional arguments
@EndpointWebExtension(endpoint = MemberlistEndpoint.class)
public class MemberlistEndpointWebExtension {

  private static final int ACCEPTED = 202;

  private final MemberlistEndpoint delegate;
  private final Memberlist memberlist;
  private final JoinBoard board;
  private final Seeds seeds;
  private final WriteAccess access;

  MemberlistEndpointWebExtension(
      MemberlistEndpoint delegate,
      Memberlist memberlist,
      JoinBoard board,
      Seeds seeds,
      WriteAccess access) {
    this.access = access;
    this.board = board;
    this.seeds = seeds;
    this.delegate = delegate;
    this.memberlist = memberlist;
  }

  /**
   * Handles a GET of a section, or of a member or a key's owner if the path includes a name.
   *
   * @param key for {@code owners}, a key that a path cannot hold
   */
  @ReadOperation
  public WebEndpointResponse<Object> read(
      @Selector(match = Match.ALL_REMAINING) String[] path,
      @Nullable String state,
      @Nullable String key) {
    if (path.length == 0) {
      return respond(delegate::memberlist); // the path has a trailing slash
    }
    if (path[0].equals("owners")) {
      return respond(() -> delegate.owner(nameIn(path, key)));
    }
    return path.length == 1 ? section(path[0], state) : entry(path[0], rest(path));
  }

  /** Handles every POST: checks write access, parses the timeout and calls {@link #write}. */
  @WriteOperation
  public WebEndpointResponse<Object> post(
      @Selector(match = Match.ALL_REMAINING) String[] path,
      @Nullable String seeds,
      @Nullable String timeout,
      @Nullable String key,
      @Nullable Boolean primary,
      @Nullable String value) {
    return ifAllowed(() -> write(path, seeds, Timeouts.parse(timeout), key, primary, value));
  }

  /**
   * Runs the job for {@code jobs/<name>}. Other paths go to {@link #change} if they include a name,
   * and otherwise to {@link #operate}.
   */
  public WebEndpointResponse<Object> write(
      String[] path,
      @Nullable String seeds,
      @Nullable Duration timeout,
      @Nullable String key,
      @Nullable Boolean primary,
      @Nullable String value) {
    return switch (path.length) {
      case 0 -> error(missingOperation());
      case 1 -> operate(path[0], seeds, timeout, key, primary);
      default ->
          path[0].equals("jobs") ? runJob(rest(path), timeout) : change(path[0], rest(path), value);
    };
  }

  /**
   * Dispatches to {@link #remove}.
   *
   * @param name a name that a path cannot hold
   */
  @DeleteOperation
  public WebEndpointResponse<Object> delete(
      @Selector(match = Match.ALL_REMAINING) String[] path, @Nullable String name) {
    return ifAllowed(
        () -> path.length == 0 ? error(missingOperation()) : remove(path[0], nameIn(path, name)));
  }

  /** Returns the segments after the section, or the parameter if there are none. */
  private static String[] nameIn(String[] path, @Nullable String parameter) {
    return path.length > 1 || parameter == null ? rest(path) : new String[] {parameter};
  }

  private WebEndpointResponse<Object> ifAllowed(Supplier<WebEndpointResponse<Object>> operation) {
    try {
      access.require();
      return operation.get();
    } catch (EndpointException e) {
      return error(e);
    }
  }

  private static EndpointException missingOperation() {
    return EndpointException.of(
        EndpointException.METHOD_NOT_ALLOWED,
        "The path must name an operation, as in '/memberlist/join'.",
        null);
  }

  private static String[] rest(String... path) {
    return Arrays.copyOfRange(path, 1, path.length);
  }

  /** Calls {@link MemberlistEndpoint#section}. Status codes: 200, 400, 404, 503, 504. */
  public WebEndpointResponse<Object> section(String section, @Nullable String state) {
    return respond(() -> {
      if (section.equals("prometheus")) {
        PrometheusTargets.requireComplete(memberlist, board, seeds);
      }
      return delegate.section(section, state);
    });
  }

  /** Calls {@link MemberlistEndpoint#entry}. Status codes: 200, 404. */
  public WebEndpointResponse<Object> entry(String section, String... name) {
    return respond(() -> delegate.entry(section, name));
  }

  /**
   * Calls {@link MemberlistEndpoint#operate}. Status codes: 200, 204, 400, 404, 409, 502 to 504.
   */
  public WebEndpointResponse<Object> operate(
      String operation,
      @Nullable String seeds,
      @Nullable Duration timeout,
      @Nullable String key,
      @Nullable Boolean primary) {
    return respond(() -> delegate.operate(operation, seeds, timeout, key, primary));
  }

  /** Calls {@link MemberlistEndpoint#change}. Status codes: 200, 400, 404, 409, 503, 504. */
  public WebEndpointResponse<Object> change(String section, String[] name, @Nullable String value) {
    return respond(() -> delegate.change(section, name, value));
  }

  /** Runs a job. Status codes: 200 once the run has ended, 202 before that, 404, 409, 502, 503. */
  private WebEndpointResponse<Object> runJob(String[] name, @Nullable Duration timeout) {
    var response = respond(() -> delegate.runJob(name, timeout));
    return JobOperations.isPending(response.getBody())
        ? new WebEndpointResponse<>(response.getBody(), ACCEPTED)
        : response;
  }

  /** Calls {@link MemberlistEndpoint#remove}. Status codes: 200, 204, 400, 404, 409, 503, 504. */
  public WebEndpointResponse<Object> remove(String section, String... name) {
    return respond(() -> delegate.remove(section, name));
  }

  private WebEndpointResponse<Object> respond(
      Supplier<@org.jspecify.annotations.Nullable Object> operation) {
    try {
      return success(operation.get());
    } catch (EndpointException e) {
      return error(e);
    } catch (IllegalStateException e) {
      if (memberlist.status() == Memberlist.Status.RUNNING) {
        throw e;
      }
      return error(EndpointException.status(memberlist.status())); // the node stopped or left
    }
  }

  private static WebEndpointResponse<Object> success(@Nullable Object body) {
    return body == null
        ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT)
        : new WebEndpointResponse<>(forActuatorMapper(body));
  }

  /**
   * Wraps a map or list as an {@code OperationResponseBody}, so that Spring Boot writes it with the
   * actuator's JSON mapper instead of the application's.
   */
  private static Object forActuatorMapper(Object body) {
    if (body instanceof Map<?, ?> map) {
      return Objects.requireNonNull(OperationResponseBody.of(map));
    }
    return body instanceof List<?> list ? new ListBody(list) : body;
  }

  private static WebEndpointResponse<Object> error(EndpointException e) {
    return new WebEndpointResponse<>(e.body(), e.status());
  }

  private static final class ListBody extends ArrayList<Object> implements OperationResponseBody {

    private static final long serialVersionUID = 1L;

    ListBody(List<?> elements) {
      super(elements);
    }
  }
}

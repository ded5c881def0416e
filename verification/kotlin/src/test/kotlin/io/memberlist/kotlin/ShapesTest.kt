package io.memberlist.kotlin

import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.annotation.JsonTypeInfo
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration
import io.memberlist.spring.cluster.ClusterEventCodec
import io.memberlist.spring.internal.codec.PayloadReader
import io.memberlist.spring.internal.codec.PayloadWriter
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration
import java.time.Instant
import java.util.Date
import java.util.UUID
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.MethodSource
import org.springframework.beans.factory.getBean
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import org.springframework.core.ResolvableType

/** Kotlin's classes arrive equal, whatever names and formats the two applications have. */
@Tag("long")
class ShapesTest {

  data class Imported(val itemCount: Int = 1, val dryRun: Boolean = false, val by: String? = "cron")

  data class Sold(val orderId: Long, val createdAt: Date)

  data class Seen(val isRead: Boolean, val isDeleted: Boolean?, val eTag: String?)

  data class Login(val userName: String, @JsonIgnore val token: String = "")

  @JvmInline value class OrderId(val value: UUID)

  data class Merged(val newId: OrderId, val oldIds: Set<OrderId>)

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) sealed interface Outcome

  data class Done(val rowCount: Int) : Outcome

  data object Skipped : Outcome

  data class Ended(val lastOutcome: Outcome)

  abstract class DomainEvent(
      val eventId: UUID = UUID.randomUUID(),
      val occurredAt: Instant = Instant.now(),
  )

  data class Stocked(val stockUnit: String) : DomainEvent()

  @ParameterizedTest
  @MethodSource("values")
  fun aValueArrivesEqualInTheFormThatAllRead(sent: Any, expected: Any) {
    for ((sender, from) in applications) {
      val payload = PayloadWriter.of("the value", sent.javaClass, from).write(sent, 1024)

      assertThat(payload.common).`as`("the common form from %s", sender).isTrue()
      for ((receiver, to) in applications) {
        assertThat(PayloadReader(ResolvableType.forInstance(sent), to).read(payload))
            .`as`("from %s to %s", sender, receiver)
            .usingRecursiveComparison()
            .isEqualTo(expected)
      }
    }
  }

  companion object {
    private val applications =
        mapOf(
            "Spring Boot's mapper" to codecs(),
            "snake case" to codecs("property-naming-strategy=SNAKE_CASE"),
            "formats" to codecs("date-format=yyyy-MM-dd", "default-property-inclusion=non_null"),
        )

    private fun codecs(vararg jackson: String) = buildList {
      ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JacksonAutoConfiguration::class.java,
                  MemberlistAutoConfiguration::class.java,
                  MemberlistClusterEventsAutoConfiguration::class.java,
              )
          )
          .withPropertyValues("memberlist.auto-startup=false")
          .withPropertyValues(*jackson.map { "spring.jackson.$it" }.toTypedArray())
          .run { context ->
            // Writing takes the mapper from the context while that is open.
            add(context.getBean<ClusterEventCodec>().also { it.write("") })
          }
    }

    @JvmStatic
    fun values() =
        listOf(
                Imported(),
                Imported(itemCount = 3, dryRun = true),
                Imported(itemCount = 0, by = null),
                Sold(7, Date(0)),
                Sold(7, Date(1_000_123)),
                Seen(false, null, null),
                Seen(true, true, "v1"),
                Merged(OrderId(UUID(1, 2)), emptySet()),
                Merged(OrderId(UUID(1, 2)), setOf(OrderId(UUID(3, 4)), OrderId(UUID(5, 6)))),
                Ended(Done(3)),
                Ended(Skipped),
                Stocked("tea"),
            )
            .map { arrayOf(it, it) } + listOf(arrayOf(Login("ann", "swordfish"), Login("ann")))
  }
}

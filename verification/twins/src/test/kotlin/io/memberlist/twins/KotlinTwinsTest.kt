package io.memberlist.twins

import com.fasterxml.jackson.annotation.JsonTypeInfo
import io.memberlist.spring.cluster.ClusterEvent
import io.memberlist.spring.cluster.ClusterEventPublisher
import io.memberlist.twins.runner.Allowed
import io.memberlist.twins.runner.Database
import io.memberlist.twins.runner.Journal
import io.memberlist.twins.runner.Program
import java.util.Date
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.springframework.cache.annotation.CacheEvict
import org.springframework.cache.annotation.Cacheable
import org.springframework.cache.annotation.EnableCaching
import org.springframework.context.event.EventListener

/** Programs in Kotlin. */
@Tag("long")
class KotlinTwinsTest {

  @ClusterEvent("imported")
  data class Imported(val itemCount: Int = 1, val dryRun: Boolean = false, val by: String? = "cron")

  class Imports(private val publisher: ClusterEventPublisher, private val journal: Journal) {
    fun finish(items: Int) {
      publisher.publish(Imported(items, items % 2 == 0, if (items > 3) null else "ann"))
    }

    @EventListener fun imported(event: Imported) = journal.heard(event)
  }

  @Test
  fun aDataClassWithDefaultsWhileTheNamingChanges() =
      Program.of(Imports::class.java)
          .set("spring.jackson.property-naming-strategy=SNAKE_CASE")
          .rollOut("spring.jackson.property-naming-strategy=LOWER_CAMEL_CASE")
          .act(Imports::finish)
          .compare()

  @JvmInline value class OrderId(val value: Long)

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) sealed interface Payment

  data class Card(val lastDigits: Int) : Payment

  data object Cash : Payment

  @ClusterEvent("sold") data class Sold(val orderId: OrderId, val at: Date, val payment: Payment)

  class Sales(private val publisher: ClusterEventPublisher, private val journal: Journal) {
    fun sell(order: Int) {
      val payment = if (order % 2 == 0) Cash else Card(order)
      publisher.publish(Sold(OrderId(order.toLong()), Date(1_000_123L * order), payment))
    }

    @EventListener fun sold(event: Sold) = journal.heard("$event at ${event.at.time}")
  }

  @Test
  fun valueClassesAndSealedTypesWithADateFormat() =
      Program.of(Sales::class.java)
          .set("spring.jackson.date-format=yyyy-MM-dd")
          .act(Sales::sell)
          .compare()

  data class Sku(val shop: String, val number: Int)

  @EnableCaching
  open class Stock(private val database: Database) {
    @Cacheable("stock") open fun count(sku: Sku): String = database.get(sku.toString())

    @CacheEvict("stock", key = "#sku")
    open fun recount(sku: Sku, count: Int) = database.put(sku.toString(), count)
  }

  @Test
  fun aCacheWithADataClassAsKey() =
      Program.of(Stock::class.java)
          .set("memberlist.cache-eviction.enabled=true")
          .act { stock, round -> stock.recount(Sku("north", 7), round) }
          .read { it.count(Sku("north", 7)) }
          .allow(Allowed.OTHER_KEYS_CLEAR_THE_CACHE)
          .compare()
}

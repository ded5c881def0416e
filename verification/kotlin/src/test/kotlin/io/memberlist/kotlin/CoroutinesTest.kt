package io.memberlist.kotlin

import io.memberlist.Memberlist
import io.memberlist.spring.cluster.ClusterEvent
import io.memberlist.spring.cluster.ClusterEventPublisher
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher
import io.memberlist.spring.cluster.RunOnCoordinator
import io.r2dbc.h2.H2ConnectionFactory
import io.r2dbc.spi.ConnectionFactory
import java.time.Duration
import java.util.UUID
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicInteger
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.springframework.beans.factory.getBean
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.builder.SpringApplicationBuilder
import org.springframework.context.ConfigurableApplicationContext
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.context.event.EventListener
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.r2dbc.core.await
import org.springframework.r2dbc.core.flow
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.reactive.executeAndAwait

@ClusterEvent("order-placed") data class OrderPlaced(val item: String)

open class Orders(
    private val database: DatabaseClient,
    private val publisher: ReactiveClusterEventPublisher,
) {
  /** Publishes on another thread than the one that began the transaction. */
  @Transactional
  open suspend fun place(item: String, afterwards: suspend () -> Unit = {}) {
    database.sql("insert into orders values (:item)").bind("item", item).await()
    withContext(Dispatchers.IO) { publisher.publish(OrderPlaced(item)).awaitSingle() }
    afterwards()
  }

  @Transactional(propagation = Propagation.NESTED)
  open suspend fun nested(body: suspend () -> Unit) = body()
}

class Observations {
  val heard = CopyOnWriteArrayList<String>()
  val ticks = AtomicInteger()
  val billed = AtomicInteger()

  @EventListener
  fun on(event: OrderPlaced) {
    heard.add(event.item)
  }
}

open class Jobs(private val seen: Observations) {
  @Scheduled(fixedDelay = 20)
  @RunOnCoordinator
  open suspend fun bill() {
    withContext(Dispatchers.IO) { seen.billed.incrementAndGet() }
  }

  /** Shows that the scheduler of an instance works while its guarded job is skipped. */
  @Scheduled(fixedDelay = 20)
  open suspend fun tick() {
    withContext(Dispatchers.IO) { seen.ticks.incrementAndGet() }
  }
}

@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@EnableTransactionManagement
@Import(Orders::class, Observations::class, Jobs::class)
class Shop {
  @Bean fun connections(): ConnectionFactory = H2ConnectionFactory.inMemory("${UUID.randomUUID()}")

  @Bean fun database(connections: ConnectionFactory) = DatabaseClient.create(connections)

  @Bean fun manager(connections: ConnectionFactory) = R2dbcTransactionManager(connections)
}

/** Two instances of an application that the Kotlin compiler has built. */
@Tag("long")
class CoroutinesTest {

  @Test
  fun aSuspendingJobRunsOnTheCoordinatorAndACoroutinePublishesAfterItsCommit() {
    start("first", "memberlist.coordinator.settle-time=0").use { first ->
      val atFirst = first.getBean<Observations>()
      eventually { atFirst.billed.get() > 0 }
      val port = first.getBean<Memberlist>().localNode().address().port

      // However long its join takes, the second must not make itself the coordinator meanwhile.
      val patient = "memberlist.coordinator.settle-time=50s"
      start("second", "memberlist.join.seeds=127.0.0.1:$port", patient).use { second ->
        val atSecond = second.getBean<Observations>()
        eventually { listOf(first, second).all { it.getBean<Memberlist>().numMembers() == 2 } }

        val stored = runBlocking { placeOrders(first) }
        eventually { "last" in atSecond.heard }
        assertThat(stored).containsExactlyInAnyOrder("kept", "last")
        assertThat(atSecond.heard).containsExactly("outside", "kept", "last")

        val ticks = atSecond.ticks.get()
        val billed = atFirst.billed.get()
        eventually { atSecond.ticks.get() > ticks + 5 && atFirst.billed.get() > billed + 5 }
        assertThat(atSecond.billed).hasValue(0)
        first.close()
        eventually { atSecond.billed.get() > 0 }
      }
    }
  }

  /** Returns the items that the database holds afterwards. */
  private suspend fun placeOrders(instance: ConfigurableApplicationContext): List<String> {
    val orders = instance.getBean<Orders>()
    val database = instance.getBean<DatabaseClient>()
    val publisher = instance.getBean<ReactiveClusterEventPublisher>()
    val transaction = TransactionalOperator.create(instance.getBean<R2dbcTransactionManager>())
    database.sql("create table orders (item varchar)").await()

    assertThrows<ArithmeticException> { orders.place("undone") { throw ArithmeticException() } }
    transaction.executeAndAwait {
      orders.place("joined and undone")
      it.setRollbackOnly()
    }
    val plain = instance.getBean<ClusterEventPublisher>()
    for (dispatcher in listOf(Dispatchers.Unconfined, Dispatchers.IO)) {
      val refusal =
          assertThrows<IllegalStateException> {
            orders.place("refused") {
              withContext(dispatcher) { plain.publish(OrderPlaced("plain")) }
            }
          }
      assertThat(refusal).hasMessageContaining("ReactiveClusterEventPublisher")
    }
    // A subscription of one's own has no transaction, so its event overtakes the held one.
    orders.place("kept") { publisher.publish(OrderPlaced("outside")).subscribe() }
    transaction.executeAndAwait {
      assertThrows<ArithmeticException> {
        orders.nested {
          orders.place("nested and undone")
          throw ArithmeticException()
        }
      }
      orders.place("last")
    }

    return database.sql("select item from orders").map { row -> "${row[0]}" }.flow().toList()
  }

  private fun start(name: String, vararg properties: String) =
      SpringApplicationBuilder(Shop::class.java)
          .properties(
              "spring.application.name=shop",
              "spring.main.banner-mode=off",
              "memberlist.name=$name",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              *properties,
          )
          .run()

  private fun eventually(condition: () -> Boolean) =
      await().atMost(Duration.ofMinutes(1)).until(condition)
}

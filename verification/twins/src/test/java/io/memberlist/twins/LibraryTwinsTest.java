package io.memberlist.twins;

import static io.memberlist.twins.CacheTwinsTest.caching;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.twins.runner.Browser;
import io.memberlist.twins.runner.Database;
import io.memberlist.twins.runner.Journal;
import io.memberlist.twins.runner.Library;
import io.memberlist.twins.runner.Program;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.datatype.hibernate7.Hibernate7Module;

/** Programs with a web server, a login or JPA. */
@Tag("long")
class LibraryTwinsTest {

  @ClusterEvent("stock-changed")
  record StockChanged(int itemCount) {}

  @RestController
  @EnableCaching
  static class StockController {
    @Autowired Database database;
    @Autowired ReactiveClusterEventPublisher publisher;
    @Autowired Journal journal;

    @GetMapping("/stock")
    Mono<StockChanged> stock() {
      return Mono.fromCallable(() -> new StockChanged(Integer.parseInt(database.get("stock"))));
    }

    @PostMapping("/stock/{count}")
    Mono<Void> count(@PathVariable int count) {
      return Mono.fromRunnable(() -> database.put("stock", count))
          .then(publisher.publish(new StockChanged(count)))
          .then();
    }

    @EventListener
    void changed(StockChanged event) {
      journal.heard(event);
    }
  }

  @Test
  void webFluxPublishesInAPipeline() {
    Program.of(Browser.class, StockController.class)
        .with(Library.WEBFLUX)
        .set("spring.jackson.property-naming-strategy=SNAKE_CASE")
        .act((browser, round) -> browser.call("ann", "POST", "/stock/" + round))
        .read(browser -> browser.call("ann", "GET", "/stock"))
        .compare();
  }

  @RestController
  @EnableCaching
  static class Accounts {
    @Autowired Database database;

    @Cacheable("roles")
    public String roleOf(String user) {
      return user.equals("root") || Integer.parseInt(database.get(user)) % 2 == 1
          ? "ADMIN"
          : "USER";
    }

    @PostMapping("/admin/{user}/{grade}")
    @CacheEvict(cacheNames = "roles", key = "#user")
    public void grade(@PathVariable String user, @PathVariable int grade) {
      database.put(user, grade);
    }

    @GetMapping("/admin/page")
    public Map<String, Instant> page() {
      return Map.of("since", Instant.EPOCH);
    }
  }

  static class Login {
    @Bean
    SecurityFilterChain chain(HttpSecurity http) {
      return http.authorizeHttpRequests(
              urls -> urls.requestMatchers("/admin/**").hasRole("ADMIN").anyRequest().permitAll())
          .httpBasic(Customizer.withDefaults())
          .csrf(csrf -> csrf.disable())
          .build();
    }

    @Bean
    UserDetailsService users(Accounts accounts) {
      return name ->
          User.withUsername(name).password("{noop}secret").roles(accounts.roleOf(name)).build();
    }
  }

  @Test
  void springSecurityAndMvcRevokeACachedRole() {
    caching(Browser.class, Accounts.class, Login.class)
        .with(Library.MVC, Library.SECURITY)
        .act((browser, round) -> browser.call("root", "POST", "/admin/ann/" + round))
        .read(browser -> browser.call("ann", "GET", "/admin/page"))
        .compare();
  }

  @RestController
  static class Customers {
    @Autowired Database database;

    record Customer(String name, String password) {}

    @JsonIgnoreProperties("password")
    interface WithoutPassword {}

    @Bean
    static JsonMapper webMapper() {
      var builder = JsonMapper.builder();
      builder.build(); // A library has used the builder before.
      return builder.addMixIn(Customer.class, WithoutPassword.class).build();
    }

    @PostMapping("/customer/{name}")
    void rename(@PathVariable String name) {
      database.put("name", name);
    }

    @GetMapping("/customer")
    Customer customer() {
      return new Customer(database.get("name"), "secret");
    }
  }

  @Test
  void aControllerAnswersWithTheApplicationsOwnMapper() {
    Program.of(Browser.class, Customers.class)
        .with(Library.MVC)
        .act((browser, round) -> browser.call("ann", "POST", "/customer/ann" + round))
        .read(browser -> browser.call("ann", "GET", "/customer"))
        .compare();
  }

  /** Says whether the ports that the load balancer chooses are open. */
  static class Caller {
    @Autowired LoadBalancerClient balancer;
    @Autowired Environment environment;
    @Autowired Database ports;
    @Autowired Journal journal;

    @EventListener({WebServerInitializedEvent.class, ContextClosedEvent.class})
    void note(Object event) {
      var state = event instanceof ContextClosedEvent ? "closed" : "open";
      ports.put(environment.getProperty("local.server.port"), state);
    }

    Set<String> chosen() {
      return Stream.generate(() -> ports.get(String.valueOf(balancer.choose("shop").getPort())))
          .limit(4)
          .collect(Collectors.toSet());
    }
  }

  @Test
  void aLoadBalancerWithSpringCloudsCacheChoosesRunningInstances() {
    Program.of(Caller.class)
        .with(Library.MVC, Library.LOAD_BALANCER)
        .set("spring.cloud.loadbalancer.configurations=subset")
        .set(
            "spring.cloud.loadbalancer.cache.ttl=1d",
            "spring.cloud.discovery.reactive.enabled=false")
        .act((caller, round) -> caller.journal.did("order " + round))
        .readEventually(Caller::chosen)
        .compare();
  }

  @Entity(name = "Product")
  @jakarta.persistence.Cacheable
  static class Product {
    @Id public String sku = "tea";
    public int price;
    @ElementCollection public List<String> reviews = new ArrayList<>(List.of("strong"));
  }

  @ClusterEvent("product-changed")
  record ProductChanged(Product product) {}

  static class Persistence {
    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(Product.class.getName());
    }

    /** JCache's own provider would be one for all instances in this JVM. */
    @Bean
    HibernatePropertiesCustomizer secondLevel() {
      return properties -> {
        properties.put(
            "hibernate.javax.cache.cache_manager", new CaffeineCachingProvider().getCacheManager());
        properties.put("hibernate.javax.cache.missing_cache_strategy", "create");
      };
    }

    @Bean
    JacksonModule lazyAsNull() {
      return new Hibernate7Module();
    }
  }

  @Transactional
  static class Catalog implements ApplicationRunner {
    @PersistenceContext EntityManager entities;
    @Autowired ClusterEventPublisher publisher;
    @Autowired Journal journal;

    @Override
    public void run(ApplicationArguments arguments) {
      if (entities.find(Product.class, "tea") == null) {
        entities.persist(new Product());
      }
    }

    public int price() {
      return entities.find(Product.class, "tea").price;
    }

    public void reprice(int price) {
      entities.find(Product.class, "tea").price = price;
    }

    /** Rolls every third change back. */
    public void repriceAndTell(int price) {
      var product = entities.find(Product.class, "tea");
      product.price = price;
      publisher.publish(new ProductChanged(product));
      journal.did("reviews loaded: " + Hibernate.isInitialized(product.reviews));
      if (price % 3 == 0) {
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
      }
    }

    @EventListener
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void changed(ProductChanged event) {
      journal.heard(event.product().sku + " costs " + event.product().price);
    }
  }

  @Test
  void hibernatesSecondLevelCache() {
    caching(Catalog.class, Persistence.class)
        .with(Library.JPA)
        .act(Catalog::reprice)
        .read(Catalog::price)
        .compare();
  }

  @Test
  void anEventInATransactionHasAnEntityWithALazyCollection() {
    Program.of(Catalog.class, Persistence.class)
        .with(Library.JPA)
        .set("spring.jpa.properties.hibernate.cache.use_second_level_cache=false")
        .act(Catalog::repriceAndTell)
        .read(Catalog::price)
        .compare();
  }
}

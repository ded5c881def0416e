package io.memberlist.application.shop;

import static org.springframework.security.config.Customizer.withDefaults;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.event.AuthenticationFailureBadCredentialsEvent;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

@Configuration(proxyBeanMethods = false)
class Login {

  /** Each instance counts for itself. */
  private static final int MOST_FAILURES = 3;

  private final FailedLogins failures;

  Login(FailedLogins failures) {
    this.failures = failures;
  }

  @EventListener
  void count(AuthenticationFailureBadCredentialsEvent event) {
    var user = event.getAuthentication().getName();
    failures.set(user, failures.of(user) + 1);
  }

  @Bean
  SecurityFilterChain filters(HttpSecurity http) {
    return http.authorizeHttpRequests(requests ->
            requests
                .requestMatchers("/actuator/health/**")
                .permitAll()
                .anyRequest()
                .authenticated())
        .formLogin(withDefaults())
        .csrf(csrf -> csrf.disable())
        .build();
  }

  @Bean
  UserDetailsService users() {
    var all =
        new InMemoryUserDetailsManager(
            User.withUsername("staff").password("{noop}staff").roles("STAFF").build(),
            User.withUsername("guest").password("{noop}guest").roles("GUEST").build(),
            User.withUsername("buyer").password("{noop}buyer").roles("GUEST").build());
    return name ->
        User.withUserDetails(all.loadUserByUsername(name))
            .accountLocked(failures.of(name) >= MOST_FAILURES)
            .build();
  }
}

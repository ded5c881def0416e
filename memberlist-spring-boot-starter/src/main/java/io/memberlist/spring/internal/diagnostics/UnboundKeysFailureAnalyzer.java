package io.memberlist.spring.internal.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/**
 * Explains a malformed list of encryption keys. It runs before Spring Boot's analyzer, which would
 * print the keys.
 */
@Order(0)
final class UnboundKeysFailureAnalyzer
    extends AbstractFailureAnalyzer<UnboundConfigurationPropertiesException> {

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, UnboundConfigurationPropertiesException cause) {
    var keys = ConfigurationPropertyName.of("memberlist.encryption.keys");
    if (cause.getUnboundProperties().stream().noneMatch(it -> keys.isAncestorOf(it.getName()))) {
      return null;
    }
    return new FailureAnalysis(
        "The encryption key in 'memberlist.encryption.keys' is not valid: the list has a gap, or an"
            + " entry that is not a plain value.",
        "Set the whole list in one place, and number its entries from 0.",
        cause);
  }
}

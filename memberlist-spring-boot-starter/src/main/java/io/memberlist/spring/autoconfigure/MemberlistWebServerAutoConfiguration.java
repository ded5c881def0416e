package io.memberlist.spring.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration that announces the web server's port.
 *
 * @deprecated now part of {@link MemberlistAutoConfiguration}; retained for applications that
 *     exclude or import it directly
 */
@Deprecated(since = "1.0")
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@Import(MemberlistAutoConfiguration.class)
public final class MemberlistWebServerAutoConfiguration {

  MemberlistWebServerAutoConfiguration() {}
}

package io.memberlist.sample.demo;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code sample.*} properties.
 *
 * @param demoNodes the number of extra nodes in this process; {@link DemoDefaults} sets the default
 * @param allowedHosts the host names, besides loopback, that requests may use while demo nodes run
 */
@ConfigurationProperties("sample")
record DemoProperties(@DefaultValue("0") int demoNodes, @DefaultValue List<String> allowedHosts) {}

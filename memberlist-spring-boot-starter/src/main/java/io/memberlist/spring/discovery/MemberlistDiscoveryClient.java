package io.memberlist.spring.discovery;

import org.springframework.cloud.client.discovery.DiscoveryClient;

/** A Spring Cloud discovery client backed by the cluster's members. Never blocks. */
public abstract class MemberlistDiscoveryClient implements DiscoveryClient {

  /** The starter provides the bean. */
  protected MemberlistDiscoveryClient() {}
}

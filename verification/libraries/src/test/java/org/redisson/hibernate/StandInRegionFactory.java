package org.redisson.hibernate;

import org.hibernate.cache.jcache.internal.JCacheRegionFactory;

/** Stands in for Redisson's region factory, which needs a server, and is known by its package. */
public class StandInRegionFactory extends JCacheRegionFactory {

  private static final long serialVersionUID = 1;
}

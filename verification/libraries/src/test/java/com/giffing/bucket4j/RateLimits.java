package com.giffing.bucket4j;

import javax.cache.CacheManager;

/** Stands for the beans of Bucket4j's starter, which keep JCache's manager and hand a cache on. */
public record RateLimits(CacheManager stores) {}

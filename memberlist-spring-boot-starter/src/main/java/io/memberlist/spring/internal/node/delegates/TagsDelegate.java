package io.memberlist.spring.internal.node.delegates;

import io.memberlist.Delegate;

/**
 * Marks the starter's delegate, which announces the tags of the {@code NodeTags} bean. A node whose
 * {@code Config} has another delegate, or none, ignores that bean.
 */
public interface TagsDelegate extends Delegate {}

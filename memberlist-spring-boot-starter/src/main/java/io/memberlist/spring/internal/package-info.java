/** The starter's features and their parts. Not API: anything here may change in any release. */
@NullMarked
package io.memberlist.spring.internal;

import org.jspecify.annotations.NullMarked;

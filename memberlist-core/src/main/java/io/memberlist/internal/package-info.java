/** What every package and module of the product may use. It uses nothing else of the library. */
@NullMarked
package io.memberlist.internal;

import org.jspecify.annotations.NullMarked;

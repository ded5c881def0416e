/** Uses members in Docker Compose or Testcontainers containers as seeds. */
@NullMarked
package io.memberlist.spring.autoconfigure.docker;

import org.jspecify.annotations.NullMarked;

/**
 * {@link io.memberlist.spring.autoconfigure.json.MemberlistJsonAutoConfiguration} lets the
 * application's Jackson mappers write and read members.
 */
@NullMarked
package io.memberlist.spring.autoconfigure.json;

import org.jspecify.annotations.NullMarked;

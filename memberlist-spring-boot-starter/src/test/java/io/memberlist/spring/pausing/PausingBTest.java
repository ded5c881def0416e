package io.memberlist.spring.pausing;

import org.junit.jupiter.api.Tag;
import org.springframework.boot.test.context.SpringBootTest;

/** One of three with two contexts on one port: {@link PausingTests}. */
@SpringBootTest(
    classes = PausingTests.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = "memberlist.name=B")
@Tag("sockets")
class PausingBTest extends PausingTests {}

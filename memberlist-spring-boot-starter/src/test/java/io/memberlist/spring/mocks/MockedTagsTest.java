package io.memberlist.spring.mocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.NodeTags;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** A test may mock the tags for its own beans. */
@SpringBootTest(
    classes = MockedNode.Application.class,
    properties = {"memberlist.standalone=true", "memberlist.tags.zone=a"})
@MockitoBean(types = NodeTags.class)
class MockedTagsTest {

  @Test
  void theNodeStartsWithItsConfiguredTags(@Autowired Memberlist memberlist) {
    assertThat(memberlist.localNode().tags()).containsEntry("zone", "a");
  }
}

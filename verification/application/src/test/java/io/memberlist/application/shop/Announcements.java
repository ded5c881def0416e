package io.memberlist.application.shop;

import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Announcements {

  private final SimpMessagingTemplate template;

  Announcements(SimpMessagingTemplate template) {
    this.template = template;
  }

  @PostMapping("/sale")
  void announceSale() {
    template.convertAndSend("/topic/staff", "the sale needs more hands");
    var forStaff = SimpMessageHeaderAccessor.create();
    forStaff.setHeader(Chat.STAFF_ONLY, true);
    forStaff.setLeaveMutable(true);
    template.convertAndSend(
        "/topic/all", (Object) "the margin is thin", forStaff.getMessageHeaders());
    template.convertAndSend("/topic/all", "the sale is on");
  }
}

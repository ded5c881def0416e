package io.memberlist.sample.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.sample.Sample;
import java.io.IOException;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A message of the demo's controls ends with its cause, and hides no other. */
@ExtendWith(SharedBrowser.class)
class MessagesTest {

  private static final String SECRET = "--memberlist.secret-key=";
  private static final String FIRST_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String OTHER_KEY = "MDAwMTAyMDMwNDA1MDYwNw==";

  private Sample sample;

  @BeforeEach
  void start(Browser browser) {
    sample = Sample.start("sample-1", "--sample.demo-nodes=2", SECRET + FIRST_KEY);
    open(browser, sample.url());
  }

  private static void open(Browser browser, String url) {
    browser.go(url);
    browser.awaitVerdict("3 members, all healthy");
    browser.awaitControls();
  }

  @AfterEach
  void stop() {
    sample.close();
  }

  @Test
  void theNewKeyOutlastsARefusalAndAReloadButNotTheNextChange(Browser browser) {
    browser.command("key");
    browser.await(() -> browser.text("#controls").contains(SECRET));
    var option = SECRET + keyInUse();

    browser.command("kill", "demo-2");
    browser.awaitVerdict("demo-2 missing since ");
    browser.command("old-key");
    browser.await(() -> browser.text("#controls").contains("'demo-2' is missing"));
    assertThat(browser.text("#controls")).contains(option);
    browser.screen(320, 700, Browser.STILL);
    browser.await(() -> !browser.all("#picture-head.hidden").isEmpty());
    browser.assertFits();
    browser.assertAccessible();
    assertThat(browser.all("#key > span").getFirst().getRect().width).isGreaterThan(160);

    sample.command("POST", "/demo/nodes/demo-2/start", "{}");
    browser.await(() -> !browser.text("#controls").contains("is missing"));
    open(browser, sample.url());
    browser.await(() -> browser.text("#controls").contains(option));

    var change = "{\"key\":\"" + OTHER_KEY + "\"}";
    browser.await(() -> sample.command("POST", "/demo/keys", change).statusCode() == 204);
    browser.await(() -> !browser.text("#controls").contains(SECRET));

    browser.click("[data-command=old-key]");
    browser.await(() -> browser.text("#notes").contains("change the key here first"));
    assertThat(sample.memberlist().keyring().orElseThrow().size()).isGreaterThan(1);
  }

  @Test
  void aReloadDuringAChangeKeepsTheKey(Browser browser) {
    browser.script(
        """
        const send = window.fetch;
        window.fetch = (url, request) => (url.endsWith('/keys') ? send(url, request).then(() => new Promise(() => {})) : send(url, request));\
        """);

    browser.command("key");
    browser.await(() -> browser.text("#controls").contains("Changing the key…"));
    browser.await(() -> !keyInUse().equals(FIRST_KEY));
    open(browser, sample.url());

    browser.await(() -> browser.text("#controls").contains(SECRET + keyInUse()));
  }

  private String keyInUse() {
    var keys = sample.memberlist().keyring().orElseThrow().keys();
    return Base64.getEncoder().encodeToString(keys.getFirst());
  }

  @Test
  void aLostConnectionEndsAsAReasonAndADoubleClickIsNone(Browser browser) throws IOException {
    try (var proxy = new Proxy(sample.port())) {
      open(browser, proxy.url());
      proxy.refuse("502 Bad Gateway");
      browser.click("[data-command=add]");
      browser.await(() -> !browser.content("#notes").isBlank());
      browser.click("[data-command=cut][aria-disabled=true]");
      browser.await(() -> browser.text("#notes").contains("not connected"));

      proxy.refuse(null);
      browser.await(() -> browser.content("#notes").isBlank());

      browser.command("leave", "demo-2");
      browser.await(() -> browser.row("demo-2").contains("Left"));
      browser.clickMember("demo-2");
      browser.await(() -> browser.text("#menu").contains("Start again"));
      browser.script(
          """
          window.said = '';
          const notes = document.getElementById('notes');
          new MutationObserver(() => { said += notes.textContent; }).observe(notes, { subtree: true, childList: true });
          const start = document.querySelector('#menu [data-command=start]');
          start.click();
          start.click();\
          """);
      browser.awaitVerdict("3 members, all healthy");
      browser.command("price");
      browser.await(() -> browser.content(".feed").contains("raised the price"));
      assertThat(browser.script("return said")).asString().isBlank();
    }
  }
}

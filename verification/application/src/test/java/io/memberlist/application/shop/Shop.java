package io.memberlist.application.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.server.context.WebServerPortFileWriter;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication
@EnableCaching
@EnableScheduling
public class Shop {

  public static void main(String[] arguments) {
    var application = new SpringApplication(Shop.class);
    application.addListeners(new WebServerPortFileWriter("port"));
    application.run(arguments);
  }
}

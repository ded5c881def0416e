package io.memberlist.sample;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The sample's entry point. The starter on the class path is enough to make it a cluster member.
 */
@SpringBootApplication
public class SampleApplication {

  /** Starts the sample. Pass {@code --memberlist.join.seeds=127.0.0.1:7946} to join a cluster. */
  public static void main(String[] args) {
    SpringApplication.run(SampleApplication.class, args);
  }
}

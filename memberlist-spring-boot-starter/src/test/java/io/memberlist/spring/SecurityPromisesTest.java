package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each promise of the page about security, and the test that shows it. */
class SecurityPromisesTest {

  private static final Path ROOT = Path.of("..");
  private static final Map<String, String> MODULES =
      Map.of(
          "CORE", "memberlist-core/src/test/java/io/memberlist/",
          "STARTER", "memberlist-spring-boot-starter/src/test/java/io/memberlist/spring/",
          "INTEROP", "memberlist-interop/src/test/java/io/memberlist/interop/");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          encrypts and authenticates everything   | CORE    | internal/codec/SecrecyTest | ofAPacketOnlyTheLabelIsReadableAndNothingCanBeChanged
          encrypts and authenticates everything   | CORE    | internal/codec/SecrecyTest | ofAStreamNothingIsReadableAndNothingCanBeChanged
          Members without the key can neither     | CORE    | internal/driver/JoinTest | join_10_enc_05_aWrongKeyIsToldByThePeer
          Members without the key can neither     | CORE    | internal/driver/JoinTest | join_10_aNodeWithoutKeyIsToldWhatIsWrong
          set but empty, the application does not | STARTER | autoconfigure/TypedSettingsTest | anEmptySecretNeverMeansNoEncryption
          never show it                           | STARTER | autoconfigure/actuate/SecretsTest | noKeyAppearsInAnyEndpointOrOnThePageOrInTheLog
          of all members, but no keys             | STARTER | autoconfigure/actuate/SecretsTest | noKeyAppearsInAnyEndpointOrOnThePageOrInTheLog
          Members ignore most outdated                | CORE    | internal/core/DeadTest | dead_07_alive_08_def_55_replayedAliveDoesNotRevive
          Members with another label, or with none | CORE   | internal/driver/LabelTest | lab_15_to_18_nodesWithOneLabelJoinOthersDoNot
          Members with an address elsewhere       | CORE    | internal/driver/AllowListTest | cidr_07_cidr_08_aNodeFromElsewhereIsListedByNobodyButItself
          Three rolling restarts keep the         | CORE    | internal/driver/EncryptionTransitionTest | enc_06_to_enc_10_leave_02_sixRestartsWithoutLosingTheCluster
          The first one encrypts                  | CORE    | internal/codec/CryptoLayerTest | aNewPrimaryKeyEncryptsFromThenOn
          all of them decrypt                     | CORE    | internal/codec/CryptoLayerTest | key_09_anyInstalledKeyDecryptsUntilItIsRemoved
          No restart is needed                    | STARTER | autoconfigure/actuate/KeysTest | keysAreRotated
          names keys by their fingerprint         | STARTER | autoconfigure/actuate/KeysTest | keysAreShownAsTheDocumentationSays
          whenever a key is added                 | STARTER | autoconfigure/KeyringFileTest | theFileIsWrittenWhenTheKeysHaveChanged
          the log says so                         | STARTER | autoconfigure/KeyringFileTest | aFileThatCannotBeWrittenIsSaidWhenTheKeysChange
          endpoint is read-only                   | STARTER | autoconfigure/actuate/EndpointReadTest | readingIsAllThereIsByDefault
          not exposed by default                  | STARTER | autoconfigure/actuate/ForeignRequestsTest | theEndpointIsNotExposedUnlessSomebodySaysSo
          a foreign web page cannot               | STARTER | autoconfigure/actuate/ForeignRequestsTest | whatNeedsNoPermissionIsRefused
          and does not get it                     | STARTER | autoconfigure/actuate/ForeignRequestsTest | whoeverAsksForPermissionDoesNotGetIt
          both follow the rules of your           | INTEROP | ReadmeTest | theFilterChainForOperatorsGuardsEndpointAndPage
          still answers pings and keeps           | INTEROP | FloodTest | aMemberAnswersAndKeepsItsPeerAndItsMemoryAndItsLogReadable
          """)
  void everyPromiseHasATest(String promise, String module, String file, String method)
      throws IOException {
    var words = promise.replace(" ", "\\s+"); // lines may be broken anywhere
    assertThat(Pattern.compile(words).matcher(Pages.read("security.md")).find())
        .as("the page still says \"%s\"; otherwise correct this table", promise)
        .isTrue();
    assertThat(Pages.read("security.md")).contains("`" + Path.of(file).getFileName() + "`");
    var source = ROOT.resolve(MODULES.get(module) + file + ".java");
    assertThat(Files.readString(source)).contains("  void " + method + "(");
  }
}

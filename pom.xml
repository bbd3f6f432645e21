<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.nodewright</groupId>
  <artifactId>nodewright</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>NodeWright for Java</name>
  <description>Changes on the hosts of a Kubernetes cluster, declared and rolled out safely.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>core/engine</module>
    <module>core/library</module>
    <module>core/masking</module>
    <module>core/api</module>
    <module>core/cel</module>
    <module>core/proxy</module>
    <module>core/isolation</module>
    <module>core/controller</module>
    <module>apps/operator</module>
    <module>apps/agent</module>
    <module>apps/packages</module>
    <module>apps/cli</module>
    <module>packaging/oci</module>
    <module>packaging/images</module>
    <module>testing/simulation</module>
    <module>testing/sandbox</module>
    <module>testing/system-tests</module>
    <module>testing/e2e</module>
    <module>testing/bench</module>
    <module>testing/architecture</module>
  </modules>

  <properties>
    <!-- The product version: of the jars, images, plugin and chart. A test keeps Chart.yaml equal to it. -->
    <revision>0.23.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time stamp: equal sources give equal jars. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <archunit.version>1.5.1</archunit.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <error-prone.version>2.50.0</error-prone.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <cyclonedx.version>12.2.0</cyclonedx.version>
    <fabric8.version>8.0.0</fabric8.version>
    <google-java-format.version>1.36.1</google-java-format.version>
    <jackson.version>3.2.4</jackson.version>
    <jmh.version>1.37</jmh.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.0.3</junit.version>
    <logback.version>1.5.38</logback.version>
    <nullaway.version>0.14.3</nullaway.version>
    <commonmark.version>0.27.1</commonmark.version>
    <cel.version>0.15.0</cel.version>
    <json-schema.version>3.0.9</json-schema.version>
    <diff-utils.version>4.18</diff-utils.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <record-builder.version>52</record-builder.version>
    <re2j.version>1.8</re2j.version>
    <jmustache.version>1.16</jmustache.version>
    <selenium.version>4.53.0</selenium.version>
    <slf4j.version>2.0.18</slf4j.version>

    <!-- Arguments of the JVM that runs the tests. -->
    <test.jvm.arguments>-Xmx768m -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED "-Djava.io.tmpdir=${test.tmpdir}"</test.jvm.arguments>
    <!-- C1 only: most suites end before C2 has paid off. -->
    <test.jit.level>1</test.jit.level>
    <!-- Java ignores TMPDIR, so ./nodewright passes it here. -->
    <test.tmpdir>${java.io.tmpdir}</test.tmpdir>
    <!-- Test classes that run at once, each in its own JVM. -->
    <test.forks>1</test.forks>
    <!-- Logback's configuration in tests. Its default logs everything. -->
    <test.logging>io/nodewright/sandbox/sandbox-logback.xml</test.logging>
    <!-- "apply" formats while building; CI fails if that changed a file. -->
    <spotless.goal>apply</spotless.goal>
    <!-- Leaves the unit tests, which need only a JDK. docs/development/testing.md describes the tags. -->
    <excluded.test.groups>sandbox,host,extended,slow</excluded.test.groups>
    <!-- Ends a test that hangs. Long enough for a loaded machine that must first build a tool. -->
    <test.timeout>20m</test.timeout>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-bom</artifactId>
        <version>${fabric8.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-library</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-cel</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-masking</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-isolation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-proxy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-controller</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-simulation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-simulation</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-operator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-agent</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-oci</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-packages</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-sandbox</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-sandbox</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-images</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-e2e</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nodewright</groupId>
        <artifactId>nodewright-api</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-instrumentation-jvm</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>${diff-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-core-java</artifactId>
        <version>${cyclonedx.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <dependency>
        <groupId>com.samskivert</groupId>
        <artifactId>jmustache</artifactId>
        <version>${jmustache.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit6</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <!-- Generates a builder for each record that has @RecordBuilder. Needed only to compile. -->
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
      <version>${record-builder.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <!-- The run-time class path, for each module that declares this plugin. -->
              <phase>package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <argLine>${test.jvm.arguments} -XX:TieredStopAtLevel=${test.jit.level}</argLine>
            <forkCount>${test.forks}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <!-- Reports show the tests' display names. -->
            <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
              <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
            </statelessTestsetReporter>
            <systemPropertyVariables>
              <maven.home>${maven.home}</maven.home>
              <project.root>${maven.multiModuleProjectDirectory}</project.root>
              <logback.configurationFile>${test.logging}</logback.configurationFile>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.timeout.default = ${test.timeout}
                junit.jupiter.execution.timeout.mode = disabled_on_debug
                junit.jupiter.execution.timeout.threaddump.enabled = true
                junit.jupiter.extensions.autodetection.enabled = true
              </configurationParameters>
            </properties>
            <excludedGroups>${excluded.test.groups}</excludedGroups>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <annotationProcessorPaths>
              <path>
                <groupId>io.soabase.record-builder</groupId>
                <artifactId>record-builder-processor</artifactId>
                <version>${record-builder.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.10.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Resolves ${revision} in the POMs that "mvn install" stores. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
        </configuration>
        <executions>
          <execution>
            <phase>post-integration-test</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,26)</version>
                  <message>NodeWright builds on JDK 25 only. Use ./nodewright, which finds it or says how to get it.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- -Dquick only compiles and packages the programs. It never changes a source file. -->
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- The formatter and static analysis. -->
      <id>checks</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <properties>
        <!-- Checks of APIs that the project does not use, such as Android, JUnit 4, Mockito and Truth. Each costs compile time. -->
        <error-prone.unused>
          -Xep:ASTHelpersSuggestions:OFF -Xep:AndroidInjectionBeforeSuper:OFF -Xep:AsyncCallableReturnsNull:OFF
          -Xep:AsyncFunctionReturnsNull:OFF -Xep:AutoValueBoxedValues:OFF -Xep:AutoValueBuilderDefaultsInConstructor:OFF
          -Xep:AutoValueConstructorOrderChecker:OFF -Xep:AutoValueFinalMethods:OFF -Xep:AutoValueImmutableFields:OFF
          -Xep:AutoValueSubclassLeaked:OFF -Xep:BundleDeserializationCast:OFF -Xep:CacheLoaderNull:OFF -Xep:ChainedAssertionLosesContext:OFF
          -Xep:CheckNotNullMultipleTimes:OFF -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF -Xep:DoNotMockAutoValue:OFF
          -Xep:ExpensiveLenientFormatString:OFF -Xep:FloggerArgumentToString:OFF -Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF
          -Xep:FloggerLogVarargs:OFF -Xep:FloggerPerWithoutRateLimit:OFF -Xep:FloggerSplitLogStatement:OFF
          -Xep:FloggerStringConcatenation:OFF -Xep:FragmentInjection:OFF -Xep:FragmentNotInstantiable:OFF -Xep:FutureTransformAsync:OFF
          -Xep:FuturesGetCheckedIllegalExceptionType:OFF -Xep:FuzzyEqualsShouldNotBeUsedInEqualsMethod:OFF -Xep:GuiceNestedCombine:OFF
          -Xep:IsLoggableTagLength:OFF -Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF
          -Xep:JUnit4ClassAnnotationNonStatic:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF
          -Xep:JUnit4TearDownNotRun:OFF -Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JUnitAmbiguousTestClass:OFF
          -Xep:JUnitParameterMethodNotFound:OFF -Xep:JodaConstructors:OFF -Xep:JodaDateTimeConstants:OFF -Xep:JodaDurationWithMillis:OFF
          -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF
          -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF -Xep:LenientFormatStringValidation:OFF -Xep:LiteByteStringUtf8:OFF
          -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF
          -Xep:MislabeledAndroidString:OFF -Xep:MixedDescriptors:OFF -Xep:MockIllegalThrows:OFF -Xep:MockNotUsedInProduction:OFF
          -Xep:MockitoUsage:OFF -Xep:MultimapKeys:OFF -Xep:ParcelableCreator:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF
          -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:PreferInstanceofOverGetKind:OFF -Xep:PrivateSecurityContractProtoAccess:OFF
          -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF -Xep:ProtoStringFieldReferenceEquality:OFF
          -Xep:ProtoTimestampGetSecondsGetNano:OFF -Xep:ProtoTruthMixedDescriptors:OFF -Xep:ProtocolBufferOrdinal:OFF
          -Xep:RectIntersectReturnValueIgnored:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RxReturnValueIgnored:OFF
          -Xep:SetUnrecognized:OFF -Xep:ShouldHaveEvenArgs:OFF -Xep:StaticMockMember:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF
          -Xep:ThrowIfUncheckedKnownUnchecked:OFF -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF
          -Xep:TruthGetOrDefault:OFF -Xep:TruthIncompatibleType:OFF -Xep:UnnecessaryMethodInvocationMatcher:OFF
          -Xep:WakelockReleasedDangerously:OFF -Xep:WrongOneof:OFF
        </error-prone.unused>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java>
                <googleJavaFormat>
                  <version>${google-java-format.version}</version>
                </googleJavaFormat>
              </java>
            </configuration>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals>
                  <goal>${spotless.goal}</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <!-- The javax.tools API ignores -XDprocloader. -->
              <forceLegacyJavacApi>true</forceLegacyJavacApi>
              <compilerArgs>
                <arg>-Xlint:all,-path,-processing,-serial</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDprocloader=io.nodewright.architecture.ReusedProcessorLoader</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand -Xep:UnusedVariable:OFF -Xep:JdkObsolete:OFF -Xep:InlineMeSuggester:OFF ${error-prone.unused}</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

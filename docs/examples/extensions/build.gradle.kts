plugins { java }

val faultline = "1.0.0"

repositories {
    mavenLocal { content { includeGroup("io.faultline") } }
    mavenCentral()
}

java { toolchain { languageVersion = JavaLanguageVersion.of(25) } }

dependencies {
    implementation("io.faultline:faultline-entities:$faultline")
    annotationProcessor("io.faultline:faultline-weaver:$faultline")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.4")
    testImplementation("org.assertj:assertj-core:3.27.7")
    testAnnotationProcessor("io.faultline:faultline-weaver:$faultline")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher:1.14.4")
}

tasks.withType<JavaCompile> { options.encoding = "UTF-8" }

tasks.test {
    useJUnitPlatform()
    jvmArgs("--add-exports", "java.base/jdk.internal.vm=ALL-UNNAMED")
}

# Reviews the design of the distributed system in this repository. Written by 'godmode init'.
godmode:
  stage: @STAGE@
  image: maven:3.9-eclipse-temurin-17
  variables:
    GODMODE_REPOSITORY: @ADDRESS@
    GODMODE_REVISION: @REVISION@
    GODMODE_CACHE_DIR: $CI_PROJECT_DIR/.godmode-cache
    GODMODE_CLASS_ARCHIVE: wait
    GIT_DEPTH: "0" # the revision to compare with must be present
  rules:
@RULES@  cache:
    key: godmode-$GODMODE_REVISION
    paths: [.godmode-cache]
    when: always
  before_script: # downloads the release of that revision, or builds the revision once
    - SOURCES=$(mktemp -d)
    - git -C "$SOURCES" init --quiet
    - git -C "$SOURCES" fetch --quiet --depth 1 "$GODMODE_REPOSITORY" "$GODMODE_REVISION"
    - git -C "$SOURCES" checkout --quiet FETCH_HEAD
@BASE@    - @SKIP@
    - GODMODE=$(sh "$SOURCES/packaging/install" "$GODMODE_REPOSITORY" "$(git -C "$SOURCES" rev-parse HEAD)" "$SOURCES")
    # To download charts and modules, set the variable GODMODE_DOWNLOAD_HOSTS to their hosts, separated by commas.
    - @DOWNLOAD@
  script:
    - CODE=0
    - @COMMAND@
    # Without components, there is a report only if the change has made their file unreadable.
    - if [ "$CODE" -ne 4 ] || [ -f "$SOURCES/comment.md" ]; then exit "$CODE"; fi
  artifacts:
    when: always
    reports:
      codequality: godmode-code-quality.json
      junit: godmode-junit.xml

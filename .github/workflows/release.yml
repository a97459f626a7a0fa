name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    # The images contain this system's C library and tools.
    container: debian:12
    timeout-minutes: 60
    steps:
      - name: Install the build tools
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends binutils ca-certificates curl git libatomic1 make python3
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Build the packages
        run: |
          git config --global --add safe.directory "$PWD"
          make dist PUBLISH=1
          test -e "dist/evenkeel-${GITHUB_REF_NAME#v}-linux-x64.tar.gz"
          awk '/^## / { entries++; next } entries == 1' CHANGELOG.md >dist/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            dist/*.deb
            dist/*.tar
            dist/*.tar.gz
            dist/*.tgz
            dist/*.whl
            dist/notes.md

  # Every step skips or replaces what an earlier attempt has published.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 30
    permissions:
      contents: write
      # npm and PyPI trust this workflow, so there are no stored tokens.
      id-token: write
      packages: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
          path: dist
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Publish the npm packages, with the launcher last
        run: |
          version=${GITHUB_REF_NAME#v}
          for name in @evenkeel/{linux-x64,linux-arm64,portable} evenkeel; do
            if [[ -z $(npm view "$name@$version" version 2>/dev/null) ]]; then
              npm publish --access public "./dist/${name/@evenkeel\//evenkeel-}-$version.tgz"
            fi
          done
      - run: mkdir wheels && cp dist/*.whl wheels
      - name: Publish the wheels
        uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: wheels
          skip-existing: true
      - name: Publish the images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          podman login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          for suffix in '' -test; do
            podman manifest create "evenkeel$suffix"
            for archive in "dist/evenkeel-$version-image$suffix"{,-arm64}.tar; do
              podman manifest add "evenkeel$suffix" "oci-archive:$archive"
            done
            podman manifest push --all --format v2s2 "evenkeel$suffix" \
              "docker://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/evenkeel$suffix:$version"
          done
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --notes-file dist/notes.md
          gh release upload "$GITHUB_REF_NAME" --clobber dist/*.{deb,tar,tar.gz}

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
          apt-get install --yes --no-install-recommends binutils ca-certificates curl git make maven python3
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - name: Build the packages
        run: |
          git config --global --add safe.directory "$PWD"
          make dist
          test -e "dist/evenkeel-${GITHUB_REF_NAME#v}.tgz"
          awk '/^## / { entries++; next } entries == 1' CHANGELOG.md >dist/notes.md
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: |
            dist/*.deb
            dist/*.tar
            dist/*.tar.gz
            dist/*.tgz
            dist/*.whl
            dist/notes.md

  publish:
    needs: build
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
          path: dist
      - name: Publish the npm packages, with the launcher last
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          for package in ./dist/evenkeel-{linux-*,portable-*,"${GITHUB_REF_NAME#v}"}.tgz; do
            npm publish --access public "$package"
          done
      - name: Publish the wheels
        env:
          TWINE_USERNAME: __token__
          TWINE_PASSWORD: ${{ secrets.PYPI_TOKEN }}
        run: pipx run twine upload dist/*.whl
      - name: Publish the images
        env:
          IMAGE_PREFIX: ${{ vars.IMAGE_PREFIX }}
          IMAGE_USER: ${{ vars.IMAGE_USER }}
          IMAGE_TOKEN: ${{ secrets.IMAGE_TOKEN }}
        run: |
          version=${GITHUB_REF_NAME#v}
          podman login --username "$IMAGE_USER" --password-stdin "${IMAGE_PREFIX%%/*}" <<<"$IMAGE_TOKEN"
          for suffix in '' -test; do
            podman manifest create "evenkeel$suffix"
            for archive in "dist/evenkeel-$version-image$suffix"{,-arm64}.tar; do
              podman manifest add "evenkeel$suffix" "oci-archive:$archive"
            done
            podman manifest push --all --format v2s2 "evenkeel$suffix" "docker://$IMAGE_PREFIX/evenkeel$suffix:$version"
          done
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --notes-file dist/notes.md dist/*.{deb,tar,tar.gz}

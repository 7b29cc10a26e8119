name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  package:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, target: --linux --x64 }
          - { os: ubuntu-24.04-arm, target: --linux --arm64 }
          - { os: macos-latest, target: --mac --arm64 }
          - { os: macos-15-intel, target: --mac --x64 }
          - { os: windows-latest, target: --win --x64 }
          # npm installs the keyring of the machine that builds.
          - { os: windows-11-arm, target: --win --arm64 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run: { shell: bash }
    env:
      # Where the built app asks for newer releases.
      JETLAB_RELEASES: ${{ github.api_url }}/repos/${{ github.repository }}/releases/latest
      # The exit code of an experiment is its verdict.
      KILL_A_LEADER: jetlab up --detach && jetlab experiment run leader-kill && jetlab down
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - uses: actions/setup-node@v7
        with: { node-version-file: .node-version, cache: npm }
      - run: npm ci
      - name: Install rpmbuild
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y rpm xvfb
      - run: npm run package -- ${{ matrix.target }}
        env:
          # Each is optional. Without a certificate the macOS app is signed ad hoc and the Windows one not at all.
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.CSC_LINK || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.CSC_KEY_PASSWORD || '' }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
          WIN_CSC_LINK: ${{ secrets.WIN_CSC_LINK }}
          WIN_CSC_KEY_PASSWORD: ${{ secrets.WIN_CSC_KEY_PASSWORD }}
      - name: Install the .deb, start the app with its sandbox on, and kill a leader
        if: runner.os == 'Linux'
        run: |
          sudo apt-get install -y ./dist/*.deb
          xvfb-run --auto-servernum node scripts/package/try-packed.ts jetlab-desktop jetlab
      - name: Start the AppImage and kill a leader
        if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum node scripts/package/try-packed.ts dist/*.AppImage jetlab
      - name: Install the .rpm on three systems and kill a leader
        if: runner.os == 'Linux'
        run: |
          on() { docker run --rm --init --volume "$PWD/dist:/dist:ro" "$1" sh -c "$2 /dist/*.rpm && $KILL_A_LEADER"; }
          on fedora:latest 'dnf install -y'
          on almalinux:10 'dnf install -y'
          on opensuse/leap:latest 'zypper --non-interactive install --allow-unsigned-rpm'
      - name: Build the container image and kill a leader in it
        if: runner.os == 'Linux'
        run: |
          mkdir context images && cp dist/*.deb context
          image=jetlab:$(dpkg --print-architecture)
          docker build --file resources/package/Dockerfile --tag "$image" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" context
          docker run --rm --network none "$image" sh -c "$KILL_A_LEADER"
          docker save --output "images/${image#*:}.tar" "$image"
      - name: Install from the .dmg, start the app and kill a leader
        if: runner.os == 'macOS'
        run: |
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/dmg" dist/*.dmg
          ditto "$RUNNER_TEMP/dmg/Jetlab.app" /Applications/Jetlab.app
          ln -s /Applications/Jetlab.app/Contents/Resources/bin/jetlab "$RUNNER_TEMP/jetlab"
          node scripts/package/try-packed.ts /Applications/Jetlab.app/Contents/MacOS/Jetlab "$RUNNER_TEMP/jetlab"
      - name: Run the installer, start the app and kill a leader
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          Start-Process -Wait -ArgumentList /S -FilePath (Get-Item dist/Jetlab-Setup-*.exe).FullName
          node scripts/package/try-packed.ts "$env:LOCALAPPDATA/Programs/jetlab/Jetlab.exe" "$env:LOCALAPPDATA/Microsoft/WindowsApps/jetlab.exe"
      - name: Pack the archives for npm, Go and Python, and kill a leader with npx
        if: matrix.target == '--linux --x64'
        run: |
          npm pack --pack-destination dist
          git archive --prefix=jetlab-go/ --output=dist/jetlab-go.tar.gz HEAD:broker/embed/go
          git archive --prefix=jetlab-python/ --output=dist/jetlab-python.tar.gz HEAD:broker/embed/python
          archive=$(echo "$PWD"/dist/*.tgz)
          cd "$RUNNER_TEMP" && npx --yes --package "$archive" --call "$KILL_A_LEADER"
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.os }}
          if-no-files-found: error
          path: |
            dist/*.AppImage
            dist/*.deb
            dist/*.rpm
            dist/*.dmg
            dist/*.exe
            dist/*.tgz
            dist/*.tar.gz
      - uses: actions/upload-artifact@v7
        if: runner.os == 'Linux'
        with:
          name: image-${{ matrix.os }}
          if-no-files-found: error
          retention-days: 1
          path: images/*.tar
  release:
    needs: package
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    env:
      HAS_TAP: ${{ secrets.HOMEBREW_TAP_TOKEN != '' }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version-file: .node-version }
      - uses: actions/download-artifact@v8
        with: { pattern: packages-*, path: packages, merge-multiple: true }
      - uses: actions/download-artifact@v8
        with: { pattern: image-*, path: images, merge-multiple: true }
      - name: Write the files for Homebrew and winget
        run: node scripts/package/write-manifests.ts packages "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: cd packages && sha256sum -- * > ../SHA256SUMS && mv ../SHA256SUMS . && cat SHA256SUMS
      - uses: actions/attest@v4
        # GitHub attests private repositories only for Enterprise Cloud.
        if: github.event.repository.visibility == 'public'
        with: { subject-path: packages/* }
      - name: Publish the container image for both processors
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load --input "images/$arch.tar"
            docker tag "jetlab:$arch" "$image:$version-$arch"
            docker push "$image:$version-$arch"
          done
          docker buildx imagetools create --tag "$image:$version" --tag "$image:latest" "$image:$version"-{amd64,arm64}
        env:
          GH_TOKEN: ${{ github.token }}
      - run: gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --generate-notes --repo "$GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: actions/checkout@v7
        if: env.HAS_TAP == 'true'
        with:
          repository: ${{ github.repository_owner }}/homebrew-tap
          token: ${{ secrets.HOMEBREW_TAP_TOKEN }}
          path: tap
      - name: Put the cask and the formula into the tap
        if: env.HAS_TAP == 'true'
        working-directory: tap
        run: |
          install -D --mode=644 ../packages/jetlab.rb Casks/jetlab.rb
          install -D --mode=644 ../packages/jetlab-cli.rb Formula/jetlab-cli.rb
          git add Casks Formula
          git -c user.name="$GITHUB_ACTOR" -c user.email="$GITHUB_ACTOR@users.noreply.github.com" \
            commit --message "Update Jetlab to $GITHUB_REF_NAME"
          git push

name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test-all.yml
  build:
    needs: test
    runs-on: ubuntu-latest
    container: node:20-bookworm
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - name: The tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run build
      - run: npm run package
        env:
          WHICHRULE_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - run: npm run site -- --base "/${GITHUB_REPOSITORY#*/}/"
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: packages
          path: whichrule-*
      - uses: actions/upload-pages-artifact@7b1f4a764d45c48632c6b24a0339c27f5614fb0b # v4.0.0
        with:
          path: site/dist
  npm:
    needs: build
    runs-on: ubuntu-latest
    environment: release
    permissions:
      # Trusted publishing: npm accepts this job's identity instead of a token, and adds the provenance.
      id-token: write
    steps:
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          # Trusted publishing needs npm 11.5.1 or later.
          node-version: ^24.5.0
          package-manager-cache: false
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: packages
      - run: npm publish ./whichrule-*.tgz
  publish:
    needs: build
    runs-on: ubuntu-latest
    environment: release
    permissions:
      contents: write
    strategy:
      # Each place can be repeated alone.
      fail-fast: false
      matrix:
        place: [marketplace, open-vsx, github]
    steps:
      - uses: actions/download-artifact@634f93cb2916e3fdff6788551b99b062d0335ce0 # v5.0.0
        with:
          name: packages
      - if: matrix.place == 'marketplace'
        run: npx --yes @vscode/vsce@3.9.2 publish --packagePath whichrule-*.vsix
        env:
          VSCE_PAT: ${{ secrets.VSCE_PAT }}
      - if: matrix.place == 'open-vsx'
        run: npx --yes ovsx@0.10.5 publish whichrule-*.vsix
        env:
          OVSX_PAT: ${{ secrets.OVSX_PAT }}
      - if: matrix.place == 'github'
        run: gh release create "$GITHUB_REF_NAME" whichrule-* --repo "$GITHUB_REPOSITORY" --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
  site:
    needs: [npm, publish]
    runs-on: ubuntu-latest
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@d6db90164ac5ed86f2b6aed7e0febac5b3c0c03e # v4.0.5

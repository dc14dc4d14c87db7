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
      - uses: actions/checkout@v5
      - name: The tag is the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run build
      - run: npm run package
        env:
          WHICHRULE_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - run: npm run site -- --base "/${GITHUB_REPOSITORY#*/}/"
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: whichrule-*
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site/dist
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
        place: [npm, marketplace, open-vsx, github]
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: packages
      - if: matrix.place == 'npm'
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          npm publish ./whichrule-*.tgz
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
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
    needs: publish
    runs-on: ubuntu-latest
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@v4

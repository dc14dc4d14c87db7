import assert from 'node:assert/strict'
import { test } from 'vitest'
import { findRealTemplateParts } from '../../../server/src/yaml/parse/real-parts.ts'

const listParts = (text: string) => findRealTemplateParts(text).map(({ start, end }) => text.slice(start, end))

test.each([
  ['app: $APP_NAME', ['$APP_NAME']],
  ['cidr: "$NETWORK/24" # $COMMENT', ['$NETWORK']],
  ['users:\n- system:serviceaccount:$NS:$ACCOUNT', ['$NS', '$ACCOUNT']],
  ['matchLabels: {app: web-$STAGE, tiers: [$TIER]}', ['$STAGE', '$TIER']],
  ['{"app":"$APP"}', ['$APP']],
  ['name: $NAME\napp: $APP', ['$NAME', '$APP']],
])('%j has variables', (text, variables) => assert.deepEqual(listParts(text), variables))

test.each([
  'script: |\n  $RUN',
  'script: |\n  app: $APP',
  'script: echo $HOME',
  'script: "echo a: $HOME"',
  'command: [$SHELL]',
  'env:\n- { name: BIN, value: $HOME/bin }',
  'app: $(APP)',
  'app: $$APP',
  'app: $App',
  '$patch: delete',
  'valueFiles: [$values/shop.yaml]',
  'hash: $2y$10$ABC',
  '# app: $APP\napp: web',
  'app: $APP\nbroken: [',
])('%j is not a template', text => assert.deepEqual(listParts(text), []))

import { runInShell } from '../support/cli/run-scenario.ts'
import { needsShell } from '../support/cli/scenario.ts'
import { testScenarios } from '../support/cli/scenario-tests.ts'

testScenarios(needsShell, runInShell)

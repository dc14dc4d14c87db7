import { runInShell } from './run-scenario.ts'
import { needsShell } from './scenario.ts'
import { testScenarios } from './scenario-tests.ts'

testScenarios(needsShell, runInShell)

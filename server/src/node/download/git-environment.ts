/**
 * Git rewrites an address once, by the longest matching prefix, and prefers the earlier of equal prefixes. So the user's own
 * rules still apply, HTTPS and HTTP stay, and any other address gets a transport that is not allowed. Only the user's
 * configuration can then choose SSH, and not an address in a remote kustomization or a submodule.
 */
const REWRITES = ["'url.https://.insteadOf=https://'", "'url.http://.insteadOf=http://'", "'url.nonhttp::.insteadOf='"]

/**
 * kustomize passes "?ref=--upload-pack=COMMAND" to Git as an option, and over SSH the server would run that command. This
 * script only starts the user's SSH program for a fetch of one quoted path, or for Git's test of the program with -G.
 */
const GUARDED_SSH = `guard() {
  for last; do :; done
  [ "$1" = -G ] || case $last in
    *"'"*"'"*"'"*) false ;;
    "git-upload-pack '"*"'") ;;
    *) false ;;
  esac || { echo 'Only git-upload-pack may run over SSH.' >&2; return 1; }
  program=\${WHICHRULE_SSH_COMMAND:-$(git config core.sshCommand || echo '"\${GIT_SSH:-ssh}"')}
  eval "$program" '"$@"'
}; guard`

/**
 * The environment for every Git process that contacts a server, including those that kubectl starts for remote
 * kustomizations.
 */
export const createGitEnvironment = (): NodeJS.ProcessEnv => ({
  // For a local path, Git itself would run the command of --upload-pack.
  GIT_ALLOW_PROTOCOL: 'https:http:ssh',
  GIT_CONFIG_PARAMETERS: [process.env.GIT_CONFIG_PARAMETERS, ...REWRITES].filter(Boolean).join(' '),
  GIT_SSH_COMMAND: GUARDED_SSH,
  WHICHRULE_SSH_COMMAND: process.env.GIT_SSH_COMMAND,
  // There is no terminal, so prompts are disabled. An SSH key with a passphrase must be loaded into ssh-agent.
  GIT_TERMINAL_PROMPT: '0',
  GIT_ASKPASS: '',
  GCM_INTERACTIVE: 'never',
  // In a hook of Git, these would direct the download into the user's repository.
  GIT_DIR: undefined,
  GIT_COMMON_DIR: undefined,
  GIT_WORK_TREE: undefined,
  GIT_INDEX_FILE: undefined,
  GIT_OBJECT_DIRECTORY: undefined,
  GIT_ALTERNATE_OBJECT_DIRECTORIES: undefined,
  GIT_SHALLOW_FILE: undefined,
  // Failures are recognized by their English words.
  LC_ALL: 'C',
})

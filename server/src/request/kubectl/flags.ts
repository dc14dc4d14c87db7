import { type FlagTable, parseFlagTable } from '../model/flags.ts'

/** The flags of kubectl and its commands (k8s.io/kubectl 1.35), except those that differ by command. */
const COMMON = parseFlagTable(`
  -n --namespace NAME, -A --all-namespaces, --as USER, --as-group GROUP, --as-uid UID, --as-user-extra TEXT,
  --user NAME, --context NAME, --cluster NAME, --kubeconfig FILE, -s --server URL, --token TEXT, --username TEXT,
  --password TEXT, --request-timeout TIME, --cache-dir DIR, --certificate-authority FILE, --client-certificate FILE,
  --client-key FILE, --insecure-skip-tls-verify, --tls-server-name NAME, --match-server-version, --disable-compression,
  -v --v LEVEL, --vmodule TEXT, --warnings-as-errors, --profile TEXT, --profile-output FILE, -h --help, --kuberc FILE,

  -f --filename FILE, -k --kustomize DIR, -R --recursive, -l --selector TEXT, --field-selector TEXT, --all,
  -o --output FORMAT, --template TEXT, --show-managed-fields, --no-headers, --show-labels, --show-kind, --sort-by TEXT,
  -L --label-columns TEXT, --chunk-size N, --ignore-not-found, --server-print, --raw URL, -w --watch, --watch-only,
  --output-watch-events, --subresource NAME, --show-events,

  --dry-run, --field-manager NAME, --server-side, --force-conflicts, --force, --validate, --overwrite, --record,
  --prune, --prune-allowlist TEXT, --applyset NAME, --cascade, --grace-period N, --timeout TIME, --wait, --now,
  --interactive, --edit, --local, --list, --save-config, --allow-missing-template-keys, --windows-line-endings,
  -i --stdin, -t --tty, -c --container NAME, -q --quiet, --pod-running-timeout TIME, --for TEXT, --detach-keys TEXT,
  --replicas N, --current-replicas N, --resource-version N, --revision N, --to-revision N, --min N, --max N,
  --cpu-percent N, --cpu TEXT, --memory TEXT, --name NAME, --type NAME, -p --patch TEXT, --patch-file FILE,

  --image NAME, --port N, --target-port N, --protocol NAME, --labels TEXT, --annotations TEXT, -e --env TEXT,
  --restart POLICY, --rm, --attach, --command, --expose, --overrides TEXT, --override-type NAME,
  --image-pull-policy NAME, --leave-stdin-open, --privileged, --external-ip IP, --load-balancer-ip IP,
  --session-affinity NAME, --cluster-ip IP, --clusterip IP, --external-name NAME, --node-port N, --tcp PORTS,
  --schedule TEXT, --from NAME, --from-literal TEXT, --from-file FILE, --from-env-file FILE, --append-hash,
  --docker-server TEXT, --docker-username TEXT, --docker-password TEXT, --docker-email TEXT, --cert FILE, --key FILE,
  --verb TEXT, --resource TEXT, --resource-name NAME, --non-resource-url URL, --aggregation-rule TEXT, --role NAME,
  --clusterrole NAME, --serviceaccount NAME, --group NAME, --hard TEXT, --scopes TEXT, --rule TEXT, --class NAME,
  --annotation TEXT, --default-backend TEXT, --value N, --description TEXT, --global-default,
  --preemption-policy NAME, --min-available N, --max-unavailable N, --audience TEXT, --duration TIME,
  --bound-object-kind KIND, --bound-object-name NAME, --bound-object-uid UID,

  --requests TEXT, --limits TEXT, --containers TEXT, --keys TEXT, --prefix TEXT, --resolve, --ignore-daemonsets,
  --delete-emptydir-data, --delete-local-data, --disable-eviction, --pod-selector TEXT, --sum, --show-swap,
  --skip-wait-for-delete-timeout N, --use-protocol-buffers, --show-capacity, --address IP, --client, --short,
  --api-group NAME, --api-version VERSION, --namespaced, --verbs TEXT, --cached, --categories TEXT, --no-preserve,
  --retries N, --target NAME, --copy-to NAME, --share-processes, --same-node, --set-image TEXT, --custom FILE,
  --arguments-only, --keep-labels, --keep-annotations, --keep-liveness, --keep-readiness, --keep-startup,
  --keep-init-containers, --replace, --remove-extra-permissions, --remove-extra-subjects, --concurrency N
`)

/** For commands in which --user is a binding's subject instead of the kubeconfig user. */
const SUBJECT = parseFlagTable('--user --subject NAME')

const OWN: Readonly<Record<string, FlagTable>> = {
  logs: parseFlagTable(`
    -f --follow, -p --previous, --tail N, --since TIME, --since-time TIME, --timestamps, --prefix, --all-containers,
    --all-pods, --limit-bytes N, --max-log-requests N, --ignore-errors, --insecure-skip-tls-verify-backend`),
  events: parseFlagTable('--types TEXT'),
  'cluster-info dump': parseFlagTable('--output-directory DIR, --namespaces LIST'),
  'top pod': parseFlagTable('--containers'),
  run: parseFlagTable('-l --labels TEXT'),
  expose: parseFlagTable('-l --labels TEXT, --selector TEXT'),
  create: parseFlagTable('-r --replicas N'),
  'create rolebinding': SUBJECT,
  'create clusterrolebinding': SUBJECT,
  'set subject': SUBJECT,
}

/** The flags of "logs", "rollout undo", … */
export const flagsOfKubectlCommand = (command: string): FlagTable => new Map([...COMMON, ...(OWN[command] ?? [])])

/** The flags that are allowed before the command. */
export const GLOBAL_FLAGS: FlagTable = COMMON

#!/bin/sh
# Builds and runs a Dockerfile without a container engine, for tests. See README.md.
set -eu
store=${LAKE_TEST_IMAGES:?set it to an absolute folder for the layers}
self=$(readlink -f -- "$0")

die() { echo "$*" >&2; exit 125; }
words() { printf '%s\n' "$1" | tr -d '[]",'; } # of a JSON list whose items have no spaces

# Every mount is private to these namespaces, so deleting the store can never reach other files.
isolate() { # isolate OPTION_OF_UNSHARE FUNCTION ARGUMENT…
  option=$1
  shift
  exec unshare --mount --propagation private --pid --ipc "$option" --kill-child sh "$self" isolated "$@"
}

create_base() { # like debian:13-slim, it has no manuals or package lists, and its packages start no services
  rm -rf base.new
  debootstrap --variant=minbase trixie base.new
  printf '#!/bin/sh\nexit 101\n' >base.new/usr/sbin/policy-rc.d
  chmod 755 base.new/usr/sbin/policy-rc.d
  printf '%s\n' force-unsafe-io 'path-exclude /usr/share/man/*' 'path-exclude /usr/share/doc/*' >base.new/etc/dpkg/dpkg.cfg.d/slim
  echo 'DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb"; };' >base.new/etc/apt/apt.conf.d/clean
  echo "127.0.0.1 localhost $(uname -n)" >base.new/etc/hosts
  rm -rf base.new/usr/share/man/* base.new/var/lib/apt/lists/* base.new/var/cache/apt/archives/*.deb
  mv base.new base
}

mount_root() { # mount_root FOLDER_FOR_CHANGES
  mkdir -p "$1/files" "$1/work"
  mount -t overlay -o "lowerdir=$layers,upperdir=$1/files,workdir=$1/work" overlay root
  mount -t proc proc root/proc
  mount -t tmpfs -o mode=755 tmpfs root/dev
  cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr root/dev
  mkdir root/dev/shm
  mount -t tmpfs -o size=64m tmpfs root/dev/shm
}

enter() { # enter "WORDS THAT CHANGE THE ROOT" COMMAND…
  prefix=$1
  shift
  # shellcheck disable=SC2086
  exec $prefix env -i -C "$workdir" HOME=/ $variables setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups "$@"
}

execute_step() { # execute_step LAYER INSTRUCTION TEXT
  mount_root "$1"
  mkdir -p "root$workdir"
  [ "$2" != RUN ] || enter "chroot root" sh -c "$3"
  # shellcheck disable=SC2086
  set -- $3
  case "$1" in --from=*)
    mount -t overlay -o "lowerdir=$(cat "stage-${1#*=}")" overlay scratch
    context=scratch
    shift
    ;;
  esac
  [ $# = 2 ] || die "COPY supports only one source and no other option than --from."
  case "$2" in /*) target=root$2 ;; *) target=root$workdir/$2 ;; esac
  cp -RT --preserve=mode,timestamps "$context/$1" "$target"
}

add_layer() { # add_layer INSTRUCTION TEXT: the layers before a stage's first COPY are kept for later builds
  [ "$1" != COPY ] || folder=$image.layers
  layer=$folder/$(echo "$layers $variables $user $workdir $*" | sha256sum | cut -c1-12)
  if [ ! -e "$layer/done" ]; then
    rm -rf "$layer"
    (isolate --uts execute_step "$layer" "$@") </dev/null
    touch "$layer/done"
  fi
  layers=$layer/files:$layers
  echo "$layers" >"stage-$stage"
}

build() { # build IMAGE DOCKERFILE CONTEXT
  export image="$1" context="$3"
  exec 8>lock
  flock 8
  [ -d base ] || (isolate --mount-proc create_base)
  rm -rf "$image.layers" "$image.sh"
  sed '/^ *#/d' "$2" >"$image.steps"
  # shellcheck disable=SC2162 # A backslash continues the line.
  while read instruction text; do
    case "$instruction" in
      FROM)
        [ "${text%% *}" = debian:13-slim ] || die "The base image $text is not supported."
        stage=${text##* } folder=cache layers=base user=0:0 workdir=/ entrypoint='' arguments='' health=''
        variables=PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
        ;;
      RUN | COPY) add_layer "$instruction" "$text" ;;
      ENV) variables="$variables $text" ;;
      USER) user=$text ;;
      WORKDIR) workdir=$text ;;
      ENTRYPOINT) entrypoint=$(words "$text") ;;
      CMD) arguments=$(words "$text") ;;
      HEALTHCHECK) health=$(words "${text#*CMD }") ;;
      "" | VOLUME | EXPOSE) ;;
      *) die "The instruction $instruction is not supported." ;;
    esac
  done <"$image.steps"
  printf "%s='%s'\n" layers "$layers" variables "$variables" user "$user" workdir "$workdir" \
    entrypoint "$entrypoint" arguments "$arguments" health "$health" >"$image.sh"
}

start() { # start COMMAND…: as process 1
  [ "$network" != --net ] || ip link set lo up
  mount -t tmpfs tmpfs scratch
  mount_root scratch
  for volume in $volumes; do
    IFS=: read -r source target mode <<EOF
$volume
EOF
    mkdir -p "root$target"
    [ -e "$source" ] || cp -a "root$target" "$source" # like a new named volume
    mount --bind -o "${mode:-rw}" "$source" "root$target"
  done
  enter "chroot root" "$@"
}

umask 022
mkdir -p "$store/root" "$store/scratch"
cd "$store"
export layers variables user workdir volumes network
action=$1
shift
case "$action" in
  isolated) "$@"; exit ;;
  build) build "$@"; exit ;;
esac
# shellcheck source=/dev/null
. "./$1.sh"
shift
volumes='' network=--net
while :; do
  case "${1:-}" in
    -u) user=$2 ;;
    -e) variables="$variables $2" ;;
    -v) volumes="$volumes $2" ;;
    --entrypoint) entrypoint=$2 ;;
    --network) [ "$2" != host ] || network=--uts ;;
    --in) inside="nsenter --target $2 --mount --pid --ipc --net --root" ;;
    *) break ;;
  esac
  shift 2
done
# shellcheck disable=SC2086
case "$action" in
  run)
    [ $# != 0 ] || set -- $arguments
    isolate "$network" start $entrypoint "$@"
    ;;
  exec) enter "$inside" "$@" ;;
  health) enter "$inside" $health ;;
  *) die "The action $action is not supported." ;;
esac

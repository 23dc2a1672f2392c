#!/bin/sh
# The command "lake" in the image. It handles what differs in a container, then runs the launcher.
set -eu
umask 077
data=${LAKE_DATA:-/data}
export LAKE_COMMAND="${LAKE_COMMAND:-lake}"

die() { echo "lake: $*" >&2; exit 1; }

# Process 1 must reap orphans, and it ignores every signal for which it has no handler yet.
[ $$ != 1 ] || exec tini -- "$0" "$@"

user=$(id -u):$(id -g)
mkdir -p "$data" 2>/dev/null || true
# A group-writable folder can belong to another user than the lake's files in it.
owned=$data
for file in "$data/container.lock" "$data/lock"; do
  [ ! -e "$file" ] || owned=$file
done
owner=$(stat -c %u:%g "$owned" 2>/dev/null) || die "user $user cannot create $data. Mount a volume there."

# Files that root created would lock the lake out.
if [ "${user%:*}" = 0 ] && [ "${owner%:*}" != 0 ]; then
  HOME=/ exec setpriv --reuid "${owner%:*}" --regid "${owner#*:}" --clear-groups "$0" "$@"
fi

has_foreign_database() { # PostgreSQL must own its files, so access through a group is not enough.
  [ -d "$data/postgres" ] && [ "$owned" != "$data" ] && [ "${owner%:*}" != "${user%:*}" ]
}

if [ ! -w "$data" ] || [ ! -w "$owned" ] || has_foreign_database; then
  [ "${owner%:*}" != "${user%:*}" ] || die "$data is read-only for user $user. Check the mount and its permissions."
  alternative=
  [ "${owner%:*}" = 0 ] || alternative=", or start the container with --user $owner"
  die "user $user cannot use $data, which belongs to $owner." \
    "Run \"chown -R $user\" on the volume's folder$alternative."
fi

# PostgreSQL's programs need a name for the user ID.
if ! getent passwd "${user%:*}" >/dev/null; then
  passwd=/tmp/lake-passwd-${user%:*}
  [ -s "$passwd" ] || echo "lake:x:$user::/tmp:/bin/sh" >"$passwd"
  export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD="$passwd" NSS_WRAPPER_GROUP=/etc/group
fi

# A container cannot see the processes of another, so it would take a running PostgreSQL for a crashed one.
# All commands share a lock on a file that names their container. Only a command that is alone may change the name.
if [ -z "${LAKE_DATABASE_URL:-}" ] \
  && ! grep -qs '^ *lake\.database\.url *[=:] *[a-z]' "$data/lake.properties" \
    "${LAKE_CONFIG:-/opt/lake/config/lake.properties}"; then
  container="$(cat /proc/sys/kernel/random/boot_id) $(readlink /proc/self/ns/pid)"
  exec 9<>"$data/container.lock"
  if flock --nonblock 9; then echo "$container" >"$data/container.lock"; fi
  flock --shared 9
  [ "$(cat "$data/container.lock")" = "$container" ] \
    || die "another container is using $data. Run the command in that container with \"docker exec\", or stop it first."
  # Kubernetes and some NAS systems make a whole volume group-writable, which PostgreSQL refuses.
  chmod -f go-rwx "$data"/postgres/*/data || true
fi

exec /opt/lake/lake "$@"

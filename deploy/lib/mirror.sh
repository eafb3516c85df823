# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Fetches packages of any Debian release and architecture, without a change to this machine's apt. Sourced after say.sh.

debian_keys=/usr/share/keyrings/debian-archive-keyring.gpg

# The mirror of this machine's release, which has the other releases too. Debian's own, if this machine has none.
mirror() {
    local codename
    codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
    apt-get indextargets --format '$(RELEASE) $(COMPONENT) $(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' |
        awk -v codename="$codename" '$1 == codename && $2 == "main" && !found { found = $3 }
            END { print found ? found : "http://deb.debian.org/debian/" }'
}

# Runs apt with separate lists and folders, for commands that only query and download. Its dpkg does nothing.
apt_elsewhere() { APT_CONFIG=$apt_folder/apt.conf apt-get "$@"; }

# configure_apt FOLDER RELEASE ARCHITECTURE: prepares apt_elsewhere, and fetches its package lists into FOLDER.
configure_apt() {
    apt_folder=$1
    [ -e "$debian_keys" ] || die "needs Debian's keys to fetch packages of $2: apt-get install debian-archive-keyring"
    mkdir -p "$1"/{state/lists/partial,cache/archives/partial}
    : >"$1/installed"
    printf 'deb [signed-by=%s] %s %s main\n' "$debian_keys" "$(mirror)" "$2" >"$1/sources.list"
    cat >"$1/apt.conf" <<EOF
Dir::State "$1/state";
Dir::State::status "$1/installed";
Dir::Cache "$1/cache";
Dir::Etc::SourceList "$1/sources.list";
Dir::Etc::SourceParts "/dev/null";
Dir::Bin::dpkg "/bin/false";
APT::Architecture "$3";
APT::Architectures { "$3"; };
APT::Sandbox::User "root";
Acquire::Languages "none";
Acquire::Retries "2";
EOF
    apt_elsewhere -qq --error-on=any update >"$1/log" 2>&1 || die "cannot fetch the package lists of $2: $(tail -3 "$1/log")"
}

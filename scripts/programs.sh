# Lets tests find the programs that scripts/install-programs has put below .torc/. What the caller has set comes first.
# shellcheck shell=sh disable=SC2154 # $home is the project's folder

[ ! -d "$home/.torc/node/bin" ] || PATH=$home/.torc/node/bin:$PATH # the one on the PATH is too old
export PATH="$PATH:$home/.torc/programs/bin:$home/.torc/programs-kubernetes/bin"

# Sets a variable to a path relative to .torc/, if the variable is empty and the file is there.
offer() {
    [ -n "$(printenv "$1")" ] || [ ! -e "$home/.torc/$2" ] || export "$1=$home/.torc/$2"
}

offer TORC_NEWER_REDIS newer-redis/bin/redis-server
offer TORC_VALKEY valkey/bin/valkey-server
offer TORC_REDIS_PY redis-py/bin/python
offer TORC_MYSQL mysql/bin/mysqld
offer TORC_NEWER_POSTGRES newer-postgres/bin/postgres

# Other projects' test cases, which are not part of Torc's sources. CONTRIBUTING.md says where they come from.
offer TORC_JSONPATH_CASES ../../shared/search/jsonpath-cases.json.gz
offer TORC_SEARCH_CASES ../../shared/search/search-replies.jsonl.gz

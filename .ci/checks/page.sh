# shellcheck shell=bash
# Functions for checks that run the commands of a page. The caller defines fail.

# split_page PAGE DIR: writes each sh block to a file such as 07.restore.2.sh (seventh of the page, second under the heading
# Restore), and the text block below it to 07.restore.2.text.
split_page() {
    awk -v dir="$2" '
        /^## / { heading = tolower(substr($0, 4)); gsub(/[^a-z]+/, "-", heading); below = 0 }
        /^```sh$/ { name = sprintf("%s/%02d.%s.%d", dir, ++n, heading, ++below); file = name ".sh"; next }
        /^```text$/ && below { file = name ".text"; next }
        /^```/ { file = "" }
        file { print > file }' "$1"
    compgen -G "$2/*.sh" > /dev/null || fail "$1 shows no command"
}

# try_block BLOCK SHELL...: runs a block, and compares its output with its text block, in which … stands for anything.
try_block() {
    local text=${1%.sh}.text answer pattern
    answer=$("${@:2}" -e -o pipefail -c "$(cat "$1")") || fail "exit code $? of: $(cat "$1")
$answer"
    [ -e "$text" ] || return 0
    pattern=$(sed 's/^ *//; s/[][*?\\]/\\&/g; s/…/*/g' "$text" | tr -d '\n')
    # shellcheck disable=SC2053 # a pattern
    [[ ${answer//$'\n'/} == $pattern ]] || fail "the page shows another answer to: $(cat "$1")
the page: $(cat "$text")
the node: $answer"
}

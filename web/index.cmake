# Writes what depends on the whole site (cmake -P): texts.js; index.html from shell.html, with the size of the program
# (for the progress bar; compressed transfers hide it) and with a name for this very build, which every file's address
# carries, so that no cache mixes two builds; and service.js, with that name and the list of the files.
# With UNFINISHED, only the window has been built. The site then has no service.js, so that no browser stores it.
file(READ ${SOURCE}/web/german.json german)
file(WRITE ${SITE}/texts.js "var netsplit_german = ${german}")

set(of_this_build boot.js input.js jobs.js keep.js record.js print.js accessibility.js netsplit.js netsplit.wasm netsplit-worker.js
  netsplit-worker.wasm scenarios.txt style.css texts.js words.js worker.js code.js)
# Of this build too, but service.js keeps them only for who has needed them.
set(when_wanted german.txt scripted.txt interpreter.js netsplit-interpreter.wasm editor.js)
set(of_any_build icon-180.png icon-maskable.svg icon.svg site.webmanifest LICENSE.txt NOTICES.txt)
list(APPEND of_this_build designs.js frozen.js guest.js letters.js outline.js still.js)
set(hashed ${of_this_build} ${when_wanted} ${of_any_build})
if(UNFINISHED)
  list(FILTER hashed EXCLUDE REGEX "^(netsplit-|editor)")
endif()
set(contents)
foreach(file IN LISTS hashed)
  file(SHA256 ${SITE}/${file} hash)
  string(APPEND contents ${hash})
endforeach()
foreach(file shell.html web/service.js.in)
  file(SHA256 ${SOURCE}/${file} hash)
  string(APPEND contents ${hash})
endforeach()
string(SHA256 NETSPLIT_BUILD "${contents}")
string(SUBSTRING ${NETSPLIT_BUILD} 0 12 NETSPLIT_BUILD)

file(SIZE ${SITE}/netsplit.wasm NETSPLIT_WASM_BYTES)
list(TRANSFORM of_this_build APPEND "?v=${NETSPLIT_BUILD}")
list(JOIN of_this_build "', '" versioned)
list(JOIN of_any_build "', '" unversioned)
list(TRANSFORM when_wanted REPLACE "^.+$" "'\\0?v=${NETSPLIT_BUILD}'")
list(JOIN when_wanted ", " NETSPLIT_WHEN_WANTED)
set(NETSPLIT_FILES "'./', '${versioned}', '${unversioned}'")
if(URL)
  set(NETSPLIT_PREVIEW "<meta property=\"og:image\" content=\"${URL}stills/home.png\"><meta name=\"twitter:card\" content=\"summary_large_image\">")
endif()
configure_file(${SOURCE}/shell.html ${SITE}/index.html @ONLY)
file(REMOVE ${SITE}/service.js)
if(NOT UNFINISHED)
  configure_file(${SOURCE}/web/service.js.in ${SITE}/service.js @ONLY)
endif()

# Scenarios, translations and fonts travel inside every program, but for the page's window, which has all but the fonts
# beside it. embed_files.cmake writes them at build time.

set(NETSPLIT_RULES_AND_REASONS ${PROJECT_SOURCE_DIR}/scenarios/challenges/rules_and_reasons.json)  # not a scenario

# Ninja runs a target's commands only after all libraries that it links are built, unless a target without libraries has them too.
add_custom_target(netsplit_embedded)

# netsplit_embed_json(out file namespace): a source that defines namespace::STEM_text(), which returns the file's text.
function(netsplit_embed_json out file namespace)
  cmake_path(GET file STEM name)
  set(generated ${NETSPLIT_GENERATED}/embedded_${name}.cpp)
  add_custom_command(OUTPUT ${generated}
    COMMAND ${CMAKE_COMMAND} -D KIND=json -D OUT=${generated} -D FILES=${file} -D NAMESPACE=${namespace}
      -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    DEPENDS ${file} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake VERBATIM)
  target_sources(netsplit_embedded PRIVATE ${generated})
  set(${out} ${generated} PARENT_SCOPE)
endfunction()

# netsplit_write_scenarios(kind generated): all of them in one file. `kind` as in embed_files.cmake.
function(netsplit_write_scenarios kind generated)
  set(folder ${PROJECT_SOURCE_DIR}/scenarios)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS ${folder}/*.json ${folder}/*.js)
  list(REMOVE_ITEM files ${NETSPLIT_RULES_AND_REASONS})
  list(SORT files)
  add_custom_command(OUTPUT ${generated}
    COMMAND ${CMAKE_COMMAND} -D KIND=${kind} -D OUT=${generated} -D ROOT=${folder} -D "FILES=${files}"
      -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    COMMENT "Gathering the scenarios" VERBATIM)
endfunction()

function(netsplit_embed_scenarios out)
  set(generated ${NETSPLIT_GENERATED}/embedded_scenarios.cpp)
  netsplit_write_scenarios(scenarios ${generated})
  netsplit_write_scenarios(scripted ${NETSPLIT_GENERATED}/embedded_scripted.cpp)
  list(APPEND generated ${NETSPLIT_GENERATED}/embedded_scripted.cpp)
  netsplit_embed_json(setups ${PROJECT_SOURCE_DIR}/core/verify/drivers/checking_setups.json netsplit)
  list(APPEND generated ${setups})
  # Objects of their own: a program that has its scenarios from elsewhere does without them.
  set_source_files_properties(${generated} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_sources(netsplit_embedded PRIVATE ${generated})
  set(${out} ${generated} PARENT_SCOPE)
endfunction()

# What protocols in JavaScript find beside it and begin with: the functions of core/script/embedded_texts.h.
function(netsplit_embed_script_texts out)
  set(folder ${PROJECT_SOURCE_DIR}/core/script)
  file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/protocols/*.js ${PROJECT_SOURCE_DIR}/scenarios/11-designs/*.js
    ${folder}/interpreter/*.js ${folder}/parts/*.js ${PROJECT_SOURCE_DIR}/core/real_code/comparison/*.js
    ${PROJECT_SOURCE_DIR}/core/real_code/released/*.js ${PROJECT_SOURCE_DIR}/core/real_code/simulation/*.js)
  list(APPEND files ${folder}/starter.js ${folder}/netsplit.d.ts)
  set(generated ${NETSPLIT_GENERATED}/embedded_script_texts.cpp)
  add_custom_command(OUTPUT ${generated}
    COMMAND ${CMAKE_COMMAND} -D KIND=script_texts -D OUT=${generated} -D "FILES=${files}"
      -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake VERBATIM)
  target_sources(netsplit_embedded PRIVATE ${generated})
  set(${out} ${generated} PARENT_SCOPE)
endfunction()

# What scenarios and protocols say in German, in one file. `kind` as in embed_files.cmake.
function(netsplit_write_translations kind generated)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/ui/text/german/*.json)
  list(SORT files)
  add_custom_command(OUTPUT ${generated}
    COMMAND ${CMAKE_COMMAND} -D KIND=${kind} -D OUT=${generated} -D "FILES=${files}"
      -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    COMMENT "Gathering the translations" VERBATIM)
endfunction()

function(netsplit_embed_translations out)
  set(generated ${NETSPLIT_GENERATED}/embedded_translations.cpp)
  netsplit_write_translations(translations ${generated})
  set_source_files_properties(${generated} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # as above
  target_sources(netsplit_embedded PRIVATE ${generated})
  set(${out} ${generated} PARENT_SCOPE)
endfunction()

# Letters of the Latin alphabets, and the signs that texts are written with: dashes, quotation marks, arrows, a few of
# mathematics. Everything else that looks like a sign is drawn. What a scenario or the window says must be among them
# (tests/ui/fonts_test.cpp).
set(letters U+0020-007E,U+00A0-017F,U+2009-2026,U+2190-2193,U+2212,U+221E,U+2248,U+2260,U+2264-2265,U+2713,U+FFFD)
set(NETSPLIT_FONTS  # function in core/report/picture/fonts_embedded.h, file
  inter_regular Inter-Regular
  inter_semibold Inter-SemiBold
  jetbrains_mono JetBrainsMono-Regular)

function(netsplit_embed_fonts out)
  set(generated ${NETSPLIT_GENERATED}/embedded_fonts.cpp)
  find_program(PYFTSUBSET pyftsubset)
  set(fonts)
  set(files)
  set(list ${NETSPLIT_FONTS})
  while(list)
    list(POP_FRONT list name font)
    if(NOT NETSPLIT_FONT_${name})  # each distribution has its own folder for a font
      set(patterns /usr/share /usr/local/share $ENV{HOME}/.local/share)
      list(TRANSFORM patterns APPEND /fonts)
      list(APPEND patterns $ENV{HOME}/Library/Fonts /Library/Fonts)
      list(TRANSFORM patterns APPEND /${font}.[ot]tf)
      file(GLOB_RECURSE found ${patterns})
      list(TRANSFORM found REPLACE "/[^/]*$" "")
      find_file(NETSPLIT_FONT_${name} NAMES ${font}.otf ${font}.ttf PATHS ${found} NO_CMAKE_FIND_ROOT_PATH)
    endif()
    set(file ${NETSPLIT_FONT_${name}})
    if(NOT file)
      message(NOTICE "The font ${font} was not found: the window does without it "
        "(Debian: fonts-inter fonts-jetbrains-mono).")
    elseif(PYFTSUBSET)
      set(subset ${NETSPLIT_GENERATED}/${name}.font)
      add_custom_command(OUTPUT ${subset}
        COMMAND ${PYFTSUBSET} ${file} --unicodes=${letters} --output-file=${subset}
          --layout-features= --no-hinting --desubroutinize --name-IDs= --drop-tables+=GPOS,GSUB,GDEF,FFTM
        DEPENDS ${file} COMMENT "Subsetting ${font}" VERBATIM)
      set(file ${subset})
    endif()
    list(APPEND fonts ${name}=${file})
    if(file)
      list(APPEND files ${file})
    endif()
  endwhile()
  if(NOT "${fonts}" MATCHES "-NOTFOUND")  # Dear ImGui's own, which stands in for one that is missing, is not needed
    target_compile_definitions(imgui PRIVATE IMGUI_DISABLE_DEFAULT_FONT)
  endif()
  add_custom_command(OUTPUT ${generated}
    COMMAND ${CMAKE_COMMAND} -D KIND=fonts -D OUT=${generated} -D "FONTS=${fonts}"
      -P ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/embed_files.cmake
    COMMENT "Embedding the fonts" VERBATIM)
  target_sources(netsplit_embedded PRIVATE ${generated})
  set(${out} ${generated} PARENT_SCOPE)
endfunction()

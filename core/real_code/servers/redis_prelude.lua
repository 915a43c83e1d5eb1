-- Precedes each script, and each command of `needs_prelude` in redis_server.mjs, to make them
-- deterministic. A time to live is multiplied by `slowdown`, so no key expires during a step, and
-- the remaining time can be read exactly. The handler's clock replaces the server's, sets are
-- sorted, and `choice` decides what is random.
local redis = (function(real)
  local slowdown = tonumber(table.remove(ARGV))
  local now_ms = tonumber(table.remove(ARGV))
  local choice = tonumber(table.remove(ARGV))
  math.randomseed(choice)

  local units_ms = {
    EX = 1000, EXAT = 1000, SETEX = 1000, EXPIRE = 1000, EXPIREAT = 1000, TTL = 1000,
    EXPIRETIME = 1000, PX = 1, PXAT = 1, PSETEX = 1, PEXPIRE = 1, PEXPIREAT = 1, PTTL = 1,
    PEXPIRETIME = 1,
  }
  local first_option = { SET = 4, GETEX = 3 }
  local xadd_options = { NOMKSTREAM = 1, MAXLEN = 2, MINID = 2, LIMIT = 2 }
  local unordered = { SMEMBERS = 1, SUNION = 1, SINTER = 1, SDIFF = 1, KEYS = 1 }
  local scans = { SCAN = 1, SSCAN = 1 }
  local draws = { SPOP = 1, SRANDMEMBER = 1, RANDOMKEY = 1 }

  local function digits(number) return string.format('%.0f', number) end

  local function slowed(word, time)
    if not units_ms[word] or not time or not time:match('^[1-9]%d*$') then return time end
    local ms, origin_ms = time * units_ms[word], 0
    if word:match('AT$') then ms, origin_ms = ms - now_ms, real.call('TIME')[1] * 1000 end
    return digits(math.max(1, (origin_ms + math.min(ms, 1e13) * slowdown) / units_ms[word]))
  end

  local function remaining(call, name, key)
    local ms = call('PTTL', key)
    if type(ms) ~= 'number' or ms < 0 then return ms end
    ms = math.ceil(ms / slowdown - 0.1) + (name:match('TIME$') and now_ms or 0)
    return math.floor(ms / units_ms[name] + 0.5)
  end

  local function next_stream_id(key)
    local info = real.pcall('XINFO', 'STREAM', key)
    for i = 1, #info, 2 do
      if info[i] == 'last-generated-id' then
        local ms, count = info[i + 1]:match('(%d+)-(%d+)')
        if tonumber(ms) >= now_ms then return ms .. '-' .. digits(count + 1) end
      end
    end
    return digits(now_ms) .. '-0'
  end

  local function drawn(call, name, key, ...)
    local reply = key and call('SRANDMEMBER', key, ...) or not key and call(name)
    if not reply or reply.err then return reply end
    local all = key and real.call('SMEMBERS', key) or real.call('KEYS', '*')
    table.sort(all)
    local members = type(reply) == 'table' and reply or { reply }
    for i = 1, #members do
      members[i] = all[(i + choice - 1) % #all + 1]
      if name == 'SPOP' then real.call('SREM', key, members[i]) end
    end
    return type(reply) == 'table' and members or members[1]
  end

  local function run(call, ...)
    local words = { ... }
    for i, word in ipairs(words) do
      if type(word) == 'number' then words[i] = string.format('%.17g', word) end
      if type(words[i]) ~= 'string' then return call(...) end
    end
    local name = string.upper(words[1] or '')
    if name == 'TIME' then
      return { digits(math.floor(now_ms / 1000)), digits(now_ms % 1000 * 1000) }
    end
    if draws[name] then return drawn(call, name, unpack(words, 2)) end
    if units_ms[name] and #words == 2 and (name:match('TTL$') or name:match('TIME$')) then
      return remaining(call, name, words[2])
    end
    words[3] = slowed(name, words[3])
    for i = first_option[name] or #words, #words - 1 do
      words[i + 1] = slowed(words[i]:upper(), words[i + 1])
    end
    if name == 'XADD' then
      local i = 3
      while words[i] and xadd_options[words[i]:upper()] do
        i = i + xadd_options[words[i]:upper()] + (words[i + 1] and words[i + 1]:find('^[~=]$') or 0)
      end
      if words[i] == '*' then words[i] = next_stream_id(words[2]) end
    end
    if scans[name] then words[#words + 1], words[#words + 2] = 'COUNT', '1000000000' end
    local reply = call(unpack(words))
    if unordered[name] or scans[name] then table.sort(scans[name] and reply[2] or reply) end
    return reply
  end

  return setmetatable({
    call = function(...) return run(real.call, ...) end,
    pcall = function(...) return run(real.pcall, ...) end,
  }, { __index = real })
end)(redis)
local server = redis;

// Files as people have them, each with its verdict.
#include "core/report/judged_history.h"

#include <doctest/doctest.h>
#include <zlib.h>

#include <string>
#include <vector>

#include "core/jobs/history_job.h"

namespace netsplit::test::judged_history_test {

using check::Ruling;

namespace {

struct File {
  std::string name;
  std::string text;
  const char* model;
  bool holds;
};

std::string verdict_of(const Result<JudgedHistory>& judged) {
  if (!judged) return judged.error();
  return judged.value().model + (judged.value().ruling == Ruling::linearizable ? ": yes" : ": no");
}

Result<JudgedHistory> judge(const std::string& text, const JudgeQuestion& question = {}) {
  return judge_file(text, "file", question);
}

// A line for each operation: "0 write 1", answered at once; "0 read =1" reads 1.
std::string edn(const std::vector<std::string>& operations) {
  std::string text;
  for (const std::string& one : operations) {
    const std::size_t first = one.find(' ');
    const std::size_t second = one.find(' ', first + 1);
    const std::string head = "{:process " + one.substr(0, first) +
                             ", :f :" + one.substr(first + 1, second - first - 1) + ", :type ";
    const std::string value = one.substr(second + 1);
    const bool answered = value.starts_with("=");
    text += head + ":invoke, :value " + (answered ? "nil" : value) + "}\n" + head + ":ok, :value " +
            (answered ? value.substr(1) : value) + "}\n";
  }
  return text;
}

const std::string stale =
    "{:process 0, :type :invoke, :f :write, :value 1}\n"
    "{:process 0, :type :ok, :f :write, :value 1}\n"
    "{:process 1, :type :invoke, :f :read, :value nil}\n"
    "{:process 1, :type :ok, :f :read, :value 2}\n";

std::string replaced(std::string text, const std::string& what, const std::string& by) {
  for (std::size_t at = text.find(what); at != std::string::npos;
       at = text.find(what, at + by.size()))
    text.replace(at, what.size(), by);
  return text;
}

std::string utf16(const std::string& text, bool high_first, bool marked) {
  std::string wide = !marked ? "" : high_first ? "\xfe\xff" : "\xff\xfe";
  for (const char c : text) wide += high_first ? std::string{'\0', c} : std::string{c, '\0'};
  return wide;
}

std::string packed(const std::string& text) {
  z_stream stream{};
  REQUIRE(deflateInit2(&stream, 6, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  std::string bytes(text.size() + 100, '\0');
  std::string copy = text;
  stream.next_in = reinterpret_cast<Bytef*>(copy.data());
  stream.avail_in = static_cast<uInt>(copy.size());
  stream.next_out = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_out = static_cast<uInt>(bytes.size());
  REQUIRE(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  bytes.resize(stream.total_out);
  deflateEnd(&stream);
  return bytes;
}

}  // namespace

TEST_CASE("files: each form of a history is read, and judged as what it is") {
  const std::vector<File> files{
      {"maps, one a line", stale, "register", false},
      {"a byte-order mark", "\xef\xbb\xbf" + stale, "register", false},
      {"UTF-16, as Windows saves it", utf16(stale, false, true), "register", false},
      {"UTF-16, the other way", utf16(stale, true, true), "register", false},
      {"line ends of Windows", replaced(stale, "\n", "\r\n"), "register", false},
      {"line ends of old Macs", "; a history\r" + replaced(stale, "\n", "\r"), "register", false},
      {"empty lines", "\n\n" + replaced(stale, "\n", "\n\n"), "register", false},
      {"a title above", "Our test of 3 May\n=======\n\n" + stale, "register", false},
      {"from a block of code", "```clojure\n" + stale + "```\n", "register", false},
      {"gzip", packed(stale), "register", false},
      {"JSON of one who writes keywords as texts",
       replaced(replaced(stale, ":type :", "\"type\" \":"), ", :f", "\", :f"), "register", false},
      {"a vector", "[" + stale + "]", "register", false},
      {"a list", "(" + stale + ")", "register", false},
      {"records with tags", replaced(stale, "{", "#jepsen.history.Op{"), "register", false},
      {"results around it", "{:valid? false, :history [" + stale + "]}", "register", false},
      {"more of EDN",
       replaced(stale, "}",
                ", :index 1N, :time #inst \"2031-05-06T07:08:09Z\", #_:left #_out :x \\a}"),
       "register", false},
      {"history.txt",
       "0\t:invoke\t:write\t21\n0\t:ok\t:write\t21\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t22\n",
       "register", false},
      {"jepsen.log, with the test's settings",
       "2031-05-06 07:08:09,100{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n"
       "{:name \"cupboard\"\n :generator\n ({:type :invoke, :f :read, :value nil}\n"
       "  {:type :info, :f :start, :process :nemesis})\n :nodes [\"n1\" \"n2\"]}\n\n"
       "2031-05-06 07:08:09,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t21\n"
       "2031-05-06 07:08:09,210{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t21\n"
       "2031-05-06 07:08:09,211{GMT}\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:info\t:kill\n"
       "2031-05-06 07:08:09,220{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil\n"
       "2031-05-06 07:08:09,230{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t22\n",
       "register", false},
      {"a console that says times, and why an operation is unknown",
       "INFO [2031-05-06 07:08:09,1] jepsen worker 0 - jepsen.util [ 23278 ] "
       "0\t:invoke\t:write\t7\n"
       "INFO [2031-05-06 07:08:09,2] jepsen worker 0 - jepsen.util [ 23279 ] 0\t:info\t:write\t7\t"
       ":timeout\n"
       "INFO [2031-05-06 07:08:09,3] jepsen worker 1 - jepsen.util [ 23280 ] "
       "1\t:invoke\t:read\tnil\n"
       "INFO [2031-05-06 07:08:09,4] jepsen worker 1 - jepsen.util [ 23281 ] 1\t:ok\t:read\t7\n",
       "register", true},
      {"a console's colours",
       "0\t:invoke\t:write\t7\x1b[0m\n0\t:ok\t:write\t7\x1b[0m\n1\t:invoke\t:read\tnil\n"
       "1\t:ok\t:read\t7\n",
       "register", true},
      {"processes that are named in a log",
       "\"n4\"\t:invoke\t:write\t7\n\"n4\"\t:ok\t:write\t7\n\"n1\"\t:invoke\t:read\tnil\n"
       "\"n1\"\t:ok\t:read\t8\n",
       "register", false},
      {"a log of which the beginning is missing",
       "1\t:ok\t:write\t3\n0\t:invoke\t:read\tnil\n2\t:ok\t:write\t4\n0\t:ok\t:read\t3\n",
       "register", true},
      {"answers alone: what one client asked came in this order",
       "0\t:ok\t:write\t3\n0\t:ok\t:write\t4\n0\t:ok\t:read\t3\n", "register", false},
      {"answers alone: what another one asked may have come sooner",
       "0\t:ok\t:write\t3\n0\t:ok\t:write\t4\n1\t:ok\t:read\t3\n", "register", true},
      {"a log that ends in the middle of a line",
       "0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n1\t:invoke\t:cas\t[3", "register", true},
      {"a log that ends before the value",
       "0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n1\t:invoke\t:cas\t", "register", true},
      {"maps of which the last is cut off", stale + "{:process 1, :type :inv", "register", false},
      {"a list that is cut off", "[" + stale + "{:process 1, :type", "register", false},
      {"a console between the maps",
       "user=> (run)\nINFO [n1] ready (soon\n{:name \"x\", :nodes [:n1]}\n" +
           replaced(stale, "}\n", "}\nWARN healed {:x 1\n[...]\n{:name \"x\"}\n") + "nil\nuser=> ",
       "register", false},
      // Elle's examples leave out the same.
      {"one client that only has transactions",
       "{:index 0 :type :invoke :value [[:append 5 1]]}\n{:index 1 :type :ok :value [[:append 5 "
       "1]]}\n"
       "{:index 2 :type :invoke :value [[:r 5 nil]]}\n{:index 3 :type :ok :value [[:r 5 []]]}\n",
       "list-append", false},
      {"a report of Knossos",
       "Not linearizable. Linearizable prefix was:\n0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n"
       "11\t:invoke\t:read\t4\n\nFollowed by inconsistent operation:\n11\t:ok\t:read\t4\n\n"
       "World with fixed history:\n0\t:invoke\t:write\t1\n0\t:invoke\t:write\t1\n",
       "register", false},
      {"JSON with notes between the operations",
       R"({"type":"meta","driver":"fake","params":{"n":100}}
{"process":"alice","type":"invoke","f":"write","value":1}
{"event":"phase","type":"info","phase":"heal"}
{"process":"alice","type":"ok","f":"write","value":1}
{"process":"bob","type":"invoke","f":"read"}
{"process":"bob","type":"ok","f":"read","value":2}
)",
       "register", false},
      {"JSON, one a line",
       R"({"process":0,"type":"invoke","f":"write","key":"lamp","value":1}
{"process":0,"type":"ok","f":"write","key":"lamp","value":1}
{"process":1,"type":"invoke","f":"read","key":"lamp","value":null}
{"process":"nemesis","type":"info","f":"kill","value":null}
{"process":1,"type":"ok","f":"read","key":"lamp","value":2}
)",
       "key-value", false},
      {"a list in JSON, as elle-cli has them",
       R"([ {"type": "invoke", "f": "txn", "value": [["append", 8, 1], ["r", 9, null]],
             "process": 0, "index": 0},
            {"type": "ok", "f": "txn", "value": [["append", 8, 1], ["r", 9, []]],
             "process": 0, "index": 1} ])",
       "list-append", true},
      {"a table",
       "process,type,f,value\n0,invoke,write,on\n0,ok,write,on\n1,invoke,read,\n"
       "1,ok,read,off\n",
       "register", false},
      {"a table with other separators and names",
       "Client;Type;Operation;Value\n\n0;:invoke;:write;\"a;\"\"b\"\n0;:ok;:write;\"a;\"\"b\"\n"
       "1.0;invoke;read;\n1.0;ok;read;\"a;\"\"b\"\n",
       "register", true},
      // Porcupine's test data (MIT licence), the beginning of etcd_000.log: a failed :cas looked.
      {"the logs of Porcupine's tests",
       "INFO  jepsen.util - 4\t:invoke\t:write\t3\nINFO  jepsen.util - 4\t:ok\t:write\t3\n"
       "INFO  jepsen.util - 0\t:invoke\t:cas\t[3 4]\nINFO  jepsen.util - 0\t:fail\t:cas\t[3 4]\n",
       "cas-register", false},
      // Knossos's data (Eclipse Public License 1.0), the end of cas-register-bug.edn.
      {"Knossos's fixtures",
       "; This used to expose a bug in Knossos\n"
       "[{:process 1, :type :invoke, :f :write, :value 4}\n"
       " {:process 1, :type :ok, :f :write, :value 4}\n"
       " {:process 14, :type :invoke, :f :read, :value 4}\n"
       " {:process 14, :type :ok, :f :read, :value 4}]\n",
       "register", true},
      {"the operation log of etcd's robustness tests",
       R"({"ClientId": 1, "Input": {"Type": "txn", "Txn": {"Conditions": null,
  "OperationsOnSuccess": [{"Type": "put-operation",
    "Put": {"Key": "a", "Value": {"Value": "1"}, "LeaseID": 0}}]}},
  "Call": 10, "Output": {"Txn": {"Failure": false, "Results": [{}]}, "Revision": 2}, "Return": 20}
{"ClientId": 2, "Input": {"Type": "range", "Range": {"Start": "a", "End": "", "Revision": 0}},
  "Call": 30, "Output": {"Range": {"KVs": [], "Count": 0}, "Revision": 2}, "Return": 40})",
       "key-value", false}};
  for (const File& file : files) {
    INFO(file.name);
    CHECK(verdict_of(judge(file.text)) ==
          std::string(file.model) + (file.holds ? ": yes" : ": no"));
  }
}

TEST_CASE("files: what an operation means is what its source says") {
  const std::vector<File> files{
      {"an exchange that failed did not happen",
       edn({"0 write 11"}) +
           "{:process 1, :type :invoke, :f :cas, :value [11 12]}\n"
           "{:process 1, :type :fail, :f :cas, :value [11 12], :error [11 \"not a leader\"]}\n" +
           edn({"0 read =11"}),
       "cas-register", true},
      {"a read of nil says nothing", edn({"0 write 31", "1 read =nil"}), "register", true},
      {"a store of which nothing is known",
       replaced("{:process 0, :type :invoke, :f :read, :value nil}\n"
                "{:process 0, :type :info, :f :read, :value nil}\n" +
                    edn({"1 read =nil"}),
                ":f", ":key 1, :f"),
       "key-value", true},
      {"a value is compared whole", edn({"0 write [1 2 3]", "1 read =[1 2 4]"}), "register", false},
      {"sets and maps have no order",
       edn({"0 write {:a #{1 2}, :b 3}", "1 read ={:b 3, :a #{2 1}}"}), "register", true},
      {"long texts that differ late",
       edn({"0 write \"/warehouse/north/hall-seven/shelf-twelve/box-a\"",
            "1 read =\"/warehouse/north/hall-seven/shelf-twelve/box-b\""}),
       "register", false},
      {"[key value] is seen without being told",
       "{:process 0, :type :invoke, :f :write, :value [3 17]}\n"
       "{:process 0, :type :ok, :f :write, :value [3 17]}\n"
       "{:process 1, :type :invoke, :f :read, :value [4 nil]}\n"
       "{:process 1, :type :ok, :f :read, :value [4 17]}\n",
       "key-value", false},
      {"[key [old new]] is seen where nobody reads", edn({"0 write [0 3]", "1 cas [0 [3 4]]"}),
       "key-value", true},
      {"a pair beside a key is a value",
       replaced(edn({"0 write [48 11]", "1 read =[48 11]"}), ":f", ":key \"place\", :f"),
       "key-value", true},
      {"a queue is emptied", edn({"0 enqueue 1", "0 enqueue 2", "1 drain =[1 2]"}), "queue", true},
      {"a queue loses one",
       edn({"0 enqueue 1", "0 enqueue 2", "1 dequeue =2", "1 drain =[]", "1 dequeue =nil"}),
       "queue", false},
      {"two locks, each held once",
       replaced(edn({"0 acquire nil"}), ":f", ":key 1, :f") +
           replaced(edn({"1 acquire nil"}), ":f", ":key 2, :f"),
       "lock", true},
      {"one of two locks is held twice",
       replaced(edn({"0 acquire nil", "1 acquire nil"}), ":f", ":key 1, :f") +
           replaced(edn({"2 acquire nil"}), ":f", ":key 2, :f"),
       "lock", false},
      {"two queues",
       edn({"0 enqueue [1 5]", "0 enqueue [2 6]"}) +
           "{:process 1, :type :invoke, :f :dequeue, :value [2 nil]}\n"
           "{:process 1, :type :ok, :f :dequeue, :value [2 6]}\n",
       "queue", true},
      {"what stood in one queue comes out of another",
       edn({"0 enqueue [1 5]", "0 enqueue [2 6]"}) +
           "{:process 1, :type :invoke, :f :dequeue, :value [2 nil]}\n"
           "{:process 1, :type :ok, :f :dequeue, :value [2 5]}\n",
       "queue", false},
      {"two sets",
       replaced(edn({"0 add 5"}), ":f", ":key 1, :f") +
           "{:process 1, :type :invoke, :f :contains, :key 2, :value 5}\n"
           "{:process 1, :type :ok, :f :contains, :key 2, :value false}\n",
       "set", true},
      {"several registers at once, written alike",
       edn({"0 txn [[:w :x 1] [:w :y 2]]", "1 txn [[:w :x 1]]", "2 txn [[:r :x 1] [:r :y 2]]"}),
       "multi-register", true},
      {"several registers, one of them old",
       edn({"0 txn [[:w :x 1] [:w :y 2]]", "1 txn [[:w :x 1] [:w :y 3]]", "2 txn [[:r :y 2]]"}),
       "multi-register", false},
      {"transactions on registers",
       edn({"0 txn [[:w :x 1] [:w :y 1]]", "1 txn [[:r :x 1] [:r :y nil]]"}), "rw-register", false},
      {"a read that leaves out the value, after an empty transaction",
       edn({"0 txn []", "0 txn [[:append :x 1]]"}) +
           "{:process 1, :type :invoke, :f :txn, :value [[:r :x]]}\n"
           "{:process 1, :type :ok, :f :txn, :value [[:r :x [1 2]]]}\n",
       "list-append", false},
      {"transactions on a log, as in Jepsen's test of Kafka",
       edn({"0 subscribe [5]", "0 txn [[:send 5 [0 7]] [:poll {5 [[0 7]]}]]",
            "1 txn [[:send 5 [0 8]]]"}),
       "log", false},
      {"what was there at first is read after it was replaced",
       edn({"0 txn [[:w :x 40]]", "0 txn [[:r :x 90]]"}), "rw-register", false},
      {"several values are read that are written nowhere: most of the history is missing",
       edn({"0 txn [[:w :x 40]]", "0 txn [[:r :x 90]]", "0 txn [[:r :x 91]]"}), "rw-register",
       true},
      {"an element of a set is lost", edn({"0 add 1", "0 add 2", "1 read =#{1}"}), "set-full",
       false},
      {"a set is read late", edn({"0 add 1", "1 read =#{}", "1 read =#{1}"}), "set-full", true},
      {"a message is broadcast",
       edn({"0 broadcast 1", "1 broadcast 2", "2 read =[1 2]", "3 read =[2 1]"}), "broadcast",
       true},
      {"a message comes from nowhere", edn({"0 broadcast 1", "1 read =[1 9]"}), "broadcast", false},
      {"a set from which something is removed", edn({"0 add 1", "0 remove 1", "1 read =#{}"}),
       "set-full", true},
      {"what is removed stays", edn({"0 add 1", "0 delete 1", "1 read =#{1}"}), "set-full", false},
      {"what is added again is lost", edn({"0 add 1", "0 remove 1", "0 add 1", "1 read =#{}"}),
       "set-full", false},
      {"what is removed that nobody added", edn({"0 add 1", "0 remove 2", "1 read =#{1}"}),
       "set-full", true},
      {"an addition that failed because the element was there",
       edn({"0 add 1"}) +
           "{:process 0, :type :invoke, :f :add, :value 1}\n"
           "{:process 0, :type :fail, :f :add, :value 1}\n" +
           edn({"1 read =#{1}"}),
       "set-full", true},
      {"additions that are told by their answers", edn({"0 add ={:val 3}", "1 read =[{:val 3}]"}),
       "set-full", true},
      {"writes that are read as a whole", edn({"0 write 1", "0 write 2", "1 read =[2]"}),
       "set-full", false},
      {"a text register", edn({"0 append \"a\"", "0 append \"b\"", "1 read =\"ab\""}), "key-value",
       true},
      {"a text register that is read the other way round",
       edn({"0 append \"a\"", "0 append \"b\"", "1 read =\"ba\""}), "key-value", false},
      {"a value is deleted", edn({"0 write 1", "0 delete nil", "1 read =nil"}), "register", true},
      {"a deleted value is read", edn({"0 write 1", "0 delete nil", "1 read =1"}), "register",
       false},
      {"nil is read where values are deleted", edn({"0 write 1", "1 read =nil", "0 delete nil"}),
       "register", false},
      {"a key is deleted from a store with texts",
       replaced(edn({"0 append \"a\"", "0 delete nil", "0 append \"b\"", "1 read =\"b\""}), ":f",
                ":key 1, :f"),
       "key-value", true},
      {"a counter that is incremented", edn({"0 inc nil", "0 increment 3", "0 dec 1", "1 read =3"}),
       "counter", true},
      {"two counters",
       edn({"0 inc [1 nil]", "0 inc [2 nil]"}) +
           "{:process 1, :type :invoke, :f :read, :value [2 nil]}\n"
           "{:process 1, :type :ok, :f :read, :value [2 2]}\n",
       "counter", false},
      {"a counter", edn({"0 add 2", "0 add -1", "1 read =1"}), "counter", true},
      {"a counter that forgets", edn({"0 add 2", "0 add 3", "1 read =3"}), "counter", false},
      {"a bank",
       edn({"0 read ={0 10, 1 0}", "0 transfer {:from 0, :to 1, :amount 3}", "1 read ={0 7, 1 3}"}),
       "bank", true},
      {"a bank that loses money",
       edn({"0 read ={0 10, 1 0}", "0 transfer {:from 0}", "1 read ={0 7, 1 0}"}), "bank", false},
      {"a bank of which only reads were kept", edn({"0 read ={0 10, 1 0}", "0 read ={0 11, 1 -1}"}),
       "bank", false},
      {"identifiers", edn({"0 generate =\"a1\"", "1 generate =\"a2\""}), "unique-ids", true},
      {"an identifier that is given twice", edn({"0 generate =7", "1 generate =7"}), "unique-ids",
       false},
      {"an echo",
       "0\t:invoke\t:echo\t\"hello 5\"\n"
       "0\t:ok\t:echo\t{:echo \"hello 5\", :in_reply_to 1, :type \"echo_ok\"}\n",
       "echo", true},
      {"a wrong echo", "0 :invoke :echo \"hello 5\"\n0 :ok :echo {:echo \"hello\"}\n", "echo",
       false},
      {"a log",
       edn({"0 send [[:send \"k\" [0 5]]]", "0 send [[:send \"k\" [1 6]]]",
            "1 poll [[:poll {\"k\" [[0 5] [1 6]]}]]"}),
       "log", true},
      {"a log that loses a message",
       edn({"0 send [[:send \"k\" [0 5]]]", "0 send [[:send \"k\" [1 6]]]",
            "1 poll [[:poll {\"k\" [[1 6]]}]]"}),
       "log", false}};
  for (const File& file : files) {
    INFO(file.name);
    const Result<JudgedHistory> judged = judge(file.text);
    CHECK(verdict_of(judged) == std::string(file.model) + (file.holds ? ": yes" : ": no"));
    if (judged.ok()) {
      const std::string report = judged_text(judged.value(), true);
      const bool says_valid = report.starts_with("Linearizable.") || report.starts_with("Valid: ");
      CHECK(says_valid == file.holds);
      CHECK(report.find("\nfile: ") == report.find('\n'));
    }
  }
}

TEST_CASE("files: what is told outdoes what is guessed") {
  const std::string five = edn({"0 read =5"}) +
                           "{:process 1, :type :invoke, :f :cas, :value [5 6]}\n"
                           "{:process 1, :type :ok, :f :cas, :value [5 6]}\n";
  const Result<JudgedHistory> plain = judge(five);
  REQUIRE(plain.ok());
  CHECK(plain.value().ruling == Ruling::not_linearizable);
  CHECK(plain.value().first_value == "5");
  CHECK(judged_text(plain.value(), false).find("--initial 5\n") != std::string::npos);
  JudgeQuestion question;
  question.initial = "5";
  CHECK(verdict_of(judge(five, question)) == "cas-register: yes");
  question.initial = "{\"a\" 1}";
  const std::string keyed = replaced(edn({"0 read =1"}), ":f", ":key \"a\", :f");
  CHECK(verdict_of(judge(keyed)) == "key-value: no");
  CHECK(judge(keyed).value().first_value == "{\"a\" 1}");
  CHECK(verdict_of(judge(keyed, question)) == "key-value: yes");

  const std::vector<std::string> swapped{"0 enqueue 1", "0 enqueue 2", "1 dequeue =2"};
  const std::string whole = edn(swapped) + edn({"1 drain =[1]"});
  const std::string lossy = edn(swapped) + edn({"1 drain =[]"});
  const std::string foreign = whole + edn({"1 dequeue =7"});
  CHECK(verdict_of(judge(whole)) == "queue: no");
  JudgeQuestion unordered;
  unordered.model = "total-queue";
  CHECK(verdict_of(judge(whole, unordered)) == "total-queue: yes");
  CHECK(verdict_of(judge(lossy, unordered)) == "total-queue: no");
  CHECK(verdict_of(judge(foreign, unordered)) == "total-queue: no");

  // As in Knossos's multi-register.edn (Eclipse Public License 1.0), where x and y are 0 at first.
  const std::string several =
      edn({"3 txn [[:read :x 0]]", "0 txn [[:read :x 0] [:read :y 0]]", "4 txn [[:write :y 2]]",
           "1 txn [[:write :x 0]]", "0 txn [[:write :y 2]]", "3 txn [[:read :x 0] [:read :y 2]]"});
  CHECK(verdict_of(judge(several)) == "multi-register: no");
  CHECK(judge(several).value().first_value == "{:x 0, :y 0}");
  question.initial = "{:x 0, :y 0}";
  CHECK(verdict_of(judge(several, question)) == "multi-register: yes");

  question = {};
  question.trust_failed_cas = true;
  const std::string failed = edn({"0 write 1"}) +
                             "{:process 1, :type :invoke, :f :cas, :value [1 2]}\n"
                             "{:process 1, :type :fail, :f :cas, :value [1 2]}\n";
  CHECK(verdict_of(judge(failed)) == "cas-register: yes");
  CHECK(verdict_of(judge(failed, question)) == "cas-register: no");

  question = {};
  question.consistency = "serializable";
  const std::string late = edn({"0 txn [[:w :x 1]]", "1 txn [[:r :x nil]]"});
  CHECK(verdict_of(judge(late)) == "rw-register: no");
  CHECK(verdict_of(judge(late, question)) == "rw-register: yes");
  question.consistency = "linearizable";
  CHECK(verdict_of(judge(edn({"0 add 1", "1 read =#{}", "1 read =#{1}"}), question)) ==
        "set-full: no");
  question.consistency = "serialisable";
  CHECK(judge(late, question).error().find("--consistency serialisable: ") == 0);
  CHECK(judge(stale, question).error().find("--consistency applies only") == 0);
  question = {};
  question.model = "qeue";
  CHECK(judge(stale, question).error() ==
        "--model qeue: there is no such model; did you mean \"queue\"?");
}

TEST_CASE("files: why an operation does not fit is said in sentences") {
  const auto says = [](const std::string& text, const std::string& sentence) {
    const Result<JudgedHistory> judged = judge(text);
    REQUIRE_MESSAGE(judged.ok(), (judged.ok() ? "" : judged.error()));
    const std::string said = judged_text(judged.value(), false);
    CHECK_MESSAGE(said.find(sentence) != std::string::npos, said);
  };
  says(
      "{:process 0, :type :invoke, :f :write, :value 77}\n"
      "{:process 0, :type :fail, :f :write, :value 77}\n" +
          edn({"1 read =77"}),
      "77 was written by an operation that failed: line 1, process 0: write 77.");
  says(edn({"0 write 1", "1 read =2"}), "No operation wrote 2.");
  says(edn({"0 write 1", "1 read =2"}), "the value at that point could only be 1.");
  says(edn({"0 read =2", "1 write 2"}),
       "2 was not written until after this operation completed: line 3, process 1: write 2.");
  says(edn({"0 write 1", "0 write 2", "1 read =1"}),
       "The value 1, written by process 0 (line 1), is stale: process 0 overwrote it with 2 (line "
       "3) before process 1's read (line 5) began.");
  says(edn({"0 append \"a\"", "0 append \"b\"", "1 read =\"ba\""}),
       "the value at this point is \"ab\".");
  says(edn({"0 append \"a\"", "0 append \"b\"", "1 read =\"a\""}),
       "a write that had already completed: line 3, process 0: append \"b\".");
  says(edn({"0 acquire nil", "1 acquire nil"}),
       "still held by process 0, which had acquired it and not released it: line 1");
  says(edn({"0 enqueue 1", "0 enqueue 2", "1 dequeue =2"}), "1 was enqueued earlier");
  says(edn({"0 add 1", "0 contains 2"}), "No operation had added 2.");
}

TEST_CASE("files: a set's explanation names the last update, if the real-time order proves it") {
  const auto event = [](int process, const std::string& type, const std::string& function) {
    return "{:process " + std::to_string(process) + ", :type :" + type + ", :f :" + function +
           ", :value 7}\n";
  };
  // The sentence about the element, or an empty string if the report has none.
  const auto explanation = [](const std::string& text) {
    const Result<JudgedHistory> judged = judge(text);
    REQUIRE_MESSAGE(judged.ok(), (judged.ok() ? "" : judged.error()));
    REQUIRE(judged.value().ruling == Ruling::not_linearizable);
    const std::string report = judged_text(judged.value(), false);
    const std::size_t from = report.find("Element 7");
    return from == std::string::npos ? "" : report.substr(from, report.find('\n', from) - from);
  };
  const std::string add = edn({"0 add 7"});
  const std::string remove = edn({"0 remove 7"});
  const std::string present =
      event(3, "invoke", "contains") + "{:process 3, :type :ok, :f :contains, :value true}\n";
  const std::string absent =
      event(3, "invoke", "contains") + "{:process 3, :type :ok, :f :contains, :value false}\n";
  const std::string removed =
      "Element 7 was removed before this operation was invoked, and had not been added since: ";
  const std::string added =
      "Element 7 was added before this operation was invoked, and had not been removed since: ";
  CHECK(explanation(add + remove + present) == removed + "line 3, process 0: remove 7.");
  CHECK(explanation(add + remove + add + absent) == added + "line 5, process 0: add 7.");
  CHECK(explanation(add + remove + add + remove + present) ==
        removed + "line 7, process 0: remove 7.");
  // Neither a failed add nor an add after the response can explain the result.
  const std::string failed_add = event(1, "invoke", "add") + event(1, "fail", "add");
  CHECK(explanation(add + remove + failed_add + present + add) ==
        removed + "line 3, process 0: remove 7.");

  // Only the first `contains` shows that the remove followed the add which overlaps it.
  CHECK(explanation(event(1, "invoke", "add") + remove + event(1, "ok", "add") + absent + present)
            .empty());
  // The first `contains` saw the indeterminate add, which real time alone does not order.
  const std::string unknown_add = event(1, "invoke", "add") + event(1, "info", "add");
  CHECK(explanation(unknown_add + present + remove + present).empty());
  // The remove is still pending, and only the first `contains` shows that it took effect.
  CHECK(
      explanation(add + event(1, "invoke", "remove") + absent + present + event(1, "ok", "remove"))
          .empty());
}

TEST_CASE("files: the window's report survives control characters") {
  const std::string text = edn({"0 write \"a\"", "1 read =\"b\x01\""});
  const Result<HistoryView> view =
      parse_history_view(run_history_job(write_history_job({"file", {}, -1, text})));
  REQUIRE_MESSAGE(view.ok(), (view.ok() ? "" : view.error()));
  const std::string report = view.value().text.english();
  CHECK(
      report.starts_with("Not linearizable.\n2 operations, checked against the register model.\n"));
  CHECK(report.find("read \"b") != std::string::npos);
  CHECK(!report.contains('\x01'));
}

TEST_CASE("files: a damaged one is refused with what was expected") {
  const std::string whole = packed(stale);
  CHECK(judge(whole.substr(0, whole.size() / 2)).error() ==
        "file: the gzip file is truncated or corrupt");
  CHECK(judge(std::string("JEPSEN\0\0\0\1\xff", 11)).error().contains("Jepsen's binary format"));
  CHECK(judge(utf16(stale, false, false)).error().contains("UTF-16 without a byte-order mark"));
  CHECK(judge("; caf\xe9\n" + stale).error().starts_with("file: the file is not UTF-8 (line 1 "));
  CHECK(judge(edn({"0 txn [[:append :x 1]]", "1 txn [[:append :x 1]]"})).error() ==
        "file:3: 1 is written to key :x twice (first on line 1); expected unique values, or "
        "--model multi-register");
  CHECK(judge(edn({"0 txn [[:inc :x 1]]"})).error() ==
        "file:1: unknown micro-operation \"inc\" in a transaction; expected r, w or append");
  CHECK(judge(edn({"0 txn [[:w :x 1]]", "0 txn [[:delete :x nil]]"})).error() ==
        "file:3: unknown micro-operation \"delete\" in a transaction; expected r, w or append");
  CHECK(judge(edn({"0 add 1", "1 read =#{1}", "1 read =3"})).error() ==
        "file:6: expected a set read to return a list or set of elements, found 3");
}

}  // namespace netsplit::test::judged_history_test

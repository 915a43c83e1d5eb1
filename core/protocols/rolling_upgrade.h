// A rolling upgrade: two versions of one program read each other's messages.
//
// "The network is homogeneous" is the eighth of the eight fallacies of distributed computing, the
// one that Gosling added. Orders go through a chain of services, each of which reads what the one
// before has written and writes it on. They are upgraded one by one, so that for a while old and
// new ones talk. Version 1 wrote a struct as it lay in memory: field after field, in the byte order
// of its machine. Version 2 has a new field between the old ones, counts in cents instead of euros,
// and runs on machines of the other byte order. Whoever reads by position then reads numbers that
// nobody wrote; and nothing fails, since any bytes are a number.
//
// Three remedies. Tags: each field says which one it is, in an agreed byte order, so that a reader
// finds its own and skips the rest. Unknown fields are kept: an old service in the middle writes on
// what it does not understand. Negotiation: a reader says its version, and for an old one the
// writer adds what the old one needs; a tag alone does not help who looks for euros. And what is
// new is used only when the last service, which bills, has said that it can read it: an old one in
// the middle takes dollars for euros and does no harm, at the end it would.
//
// Source: Gosling at Sun Microsystems (1997), for this one; Deutsch and his colleagues (1994), for
// the other seven; Slee, Agarwal and Kwiatkowski, "Thrift" (2007), section 5, for tags and
// versions. Simplified: numbers of two bytes; a service that has not said its version is taken for
// an old one; nobody goes back to an old version.
#pragma once

#include <string>
#include <vector>

#include "core/protocols/rolling_upgrade/cards.h"
#include "core/protocols/rolling_upgrade/service.h"
#include "core/protocols/rolling_upgrade/views.h"

namespace netsplit::rolling_upgrade {

struct Protocol;

inline Verdict read_as_written(const View<Protocol>& view);
inline std::int64_t misread(const View<Protocol>& view);

struct Protocol {
  using Message = rolling_upgrade::Message;
  using Timer = rolling_upgrade::Timer;
  using Request = rolling_upgrade::Request;
  using Node = std::variant<Service>;
  using Params = rolling_upgrade::Params;
  static constexpr std::string_view name = "rolling_upgrade";
  static constexpr std::string_view title = "Rolling upgrade";
  static constexpr std::string_view sentence =
      "Orders pass through a chain of services that are upgraded one at a time, so old and new "
      "versions must interoperate.";

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::encoding>("encoding",
                                            "Wire format: positional fields in the sender's native "
                                            "byte order, or tagged fields in a fixed byte order."),
        flag_parameter<&Params::keep_unknown>("keep_unknown",
                                              "A service preserves tagged fields that it does not "
                                              "recognize when it forwards an order."),
        flag_parameter<&Params::negotiate>(
            "negotiate",
            "Version negotiation: a sender adds the fields that an old receiver needs, and new "
            "features stay off until the last service in the chain supports them."),
        count_parameter<&Params::orders>("orders", 0, 1'000,
                                         "Number of orders that the first service places."),
        time_parameter<&Params::period_us>("period", milliseconds(1), hours(1),
                                           "Interval between orders."),
    };
  }
  static std::vector<Property<Protocol>> properties() {
    return {{"read_as_written",
             "Every service reads each field with the value that was written to it.",
             PropertyKind::always, read_as_written}};
  }
  static std::vector<Meter<Protocol>> meters() {
    return {{"misread", MeterUnit::count, "Number of times a service decoded an order incorrectly.",
             misread}};
  }
  static void views(const View<Protocol>& world, viz::Views& views) {
    add_views(world, views);
    if (wants_cards(world, views)) add_cards(world, views);
  }
};

inline Verdict read_as_written(const View<Protocol>& view) {
  Verdict verdict = holds();
  view.for_each_changed<Service>([&](NodeId id, const Service& service) {
    if (service.disk.misread == 0 || !verdict.holds) return;
    const Order& read = service.order;
    const Order& written = service.meant.value;
    verdict = violated(phrase("{} read Order(number={}, cents={}, currency={}), but the sender "
                              "wrote Order(number={}, cents={}, currency={}).",
                              {view.name(id), read.number, read.cents, read.currency,
                               written.number, written.cents, written.currency}),
                       {id});
  });
  return verdict;
}

inline std::int64_t misread(const View<Protocol>& view) {
  return view.sum<Service>([](const Service& service) { return service.disk.misread; });
}

}  // namespace netsplit::rolling_upgrade

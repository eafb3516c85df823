package dev.muster.manager.dashboard;

import dev.muster.api.AddressSpec;
import dev.muster.api.CreateAddressRequest;
import dev.muster.api.RemoveAddressRequest;
import dev.muster.api.call.AddressCalls;
import dev.muster.manager.control.gate.Calls;
import java.util.List;

/** Actions on floating addresses. One request. */
record AddressActions(Calls calls) {
    static void addTo(Actions actions) {
        actions.of(AddressActions::new, "address")
                .add("create-address", AddressCalls.create().rule(), AddressActions::create)
                .add("remove-address", AddressCalls.remove().rule(), AddressActions::remove);
    }

    private Outcome create(Form form) {
        var spec = AddressSpec.newBuilder()
                .setName(form.text("address"))
                .setHook(form.optional("hook").orElse(""));
        form.optional("ips")
                .filter(ips -> !ips.isEmpty())
                .ifPresent(ips -> spec.addAllAddresses(List.of(ips.split("[\\s,]+", -1))));
        form.optional("constraint").filter(text -> !text.isEmpty()).ifPresent(spec::addConstraints);
        calls.call(
                AddressCalls.create(),
                CreateAddressRequest.newBuilder().setSpec(spec).build());
        return new Outcome.Done(
                "The floating address " + spec.getName() + " is created. A node takes it in a few seconds.");
    }

    private Outcome remove(Form form) {
        form.requireConfirmation(form.text("address"));
        var removed = calls.call(
                AddressCalls.remove(),
                RemoveAddressRequest.newBuilder().setName(form.text("address")).build());
        return new Outcome.Done("The floating address " + removed.getSpec().getName() + " is removed.");
    }
}

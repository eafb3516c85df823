@import dev.muster.api.AddressStatus
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.rpc.UserRole
@import java.util.List
@import java.util.Map
@param Frame frame
@param List<AddressStatus> addresses
!{var may = frame.may(UserRole.ADMIN);}
<section class="section" id="addresses">
  <header>
    <h2>Floating addresses</h2>
    <p>Point DNS at one, and your sites stay reachable when a host fails.</p>
    <div class="end">
      @template.action(frame = frame, role = UserRole.ADMIN, text = "Create an address…", dialog = "create-address")
    </div>
  </header>
  @if(!addresses.isEmpty())
    @template.table(head = @`
      <th>Name</th>
      <th>Addresses</th>
      <th>Holder</th>
      <th>Standby</th>
      <th><span class="sr-only">Action</span></th>
    `, rows = @`
      @for(var address : addresses)
        !{var spec = address.getSpec();}
        <tr>
          <th scope="row">${spec.getName()}</th>
          <td data-label="Addresses">
            <code>${String.join(", ", spec.getAddressesList())}</code>
            @if(!spec.getHook().isEmpty())
              <span class="muted">with the hook ${spec.getHook()}</span>
            @endif
          </td>
          <td data-label="Holder">
            <i class="mark ${address.getWorks() ? "ok" : address.getHoldersCount() == 0 ? "bad" : "warn"}"></i>
            @template.addressNodes(nodes = address.getHoldersList())
          </td>
          <td data-label="Standby">@template.addressNodes(nodes = address.getStandbysList())</td>
          <td class="num">@if(may)
            <button class="plain" data-dialog="remove-address-${spec.getName()}">Remove…</button>
          @endif</td>
        </tr>
      @endfor
    `)
  @endif
</section>
@if(may)
  @template.dialog(
    id = "create-address",
    path = "/do/create-address",
    title = "Create a floating address",
    command = "muster address create {address} {ips*$} {constraint?--constraint $} {hook?--hook $}",
    button = "Create",
    content = @`
      <label>Name <input name="address" placeholder="web" autocomplete="off" required autofocus></label>
      <label>
        A free IPv4 address, an IPv6 address, or both
        <input name="ips" placeholder="192.0.2.100 2001:db8::100" autocomplete="off">
      </label>
      <label>
        Constraint (optional)
        <input name="constraint" placeholder="node.labels.edge==true" autocomplete="off">
      </label>
      <label>
        Hook for a cloud's address or for DNS (optional)
        <input name="hook" placeholder="/usr/local/bin/assign-ip" autocomplete="off">
      </label>
      <p class="muted">The nodes need the package keepalived.</p>
    `)
  @for(var address : addresses)
    !{var name = address.getSpec().getName();}
    @template.dialog(
      id = "remove-address-" + name,
      path = "/do/remove-address",
      title = "Remove the floating address " + name + "?",
      command = "muster address rm " + name,
      button = "Remove",
      fields = Map.of("address", name),
      content = @`
        <p>Clients that use it lose their connections, and can no longer reach your sites.</p>
        @template.confirmation()
      `)
  @endfor
@endif

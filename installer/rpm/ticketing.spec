# Packs the tree that installer/linux/stage laid out; installer/rpm/build says where it is.
Name: ticketing
Version: %{package_version}
Release: 1
Summary: Named locks with fencing tokens, and a console to see inside
License: Apache-2.0
AutoReqProv: no
Requires: glibc, zlib, ca-certificates
# For the console alone.
Recommends: gtk3, libglvnd-glx, libXtst, libXxf86vm, libXrender, libXi, freetype

# What is packed stays as it is: the cache for a quick start fits only these jars.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w9.zstdio

%description
A lock server, alone or as a cluster, its command line, and a desktop console
that shows which keys are held, by whom, and who waits. Java is inside.

%install
cp -a %{tree}/. %{buildroot}/
mkdir -p %{buildroot}/usr/share/zsh
mv %{buildroot}/usr/share/zsh/vendor-completions %{buildroot}/usr/share/zsh/site-functions

%post
if [ -d /run/systemd/system ]; then systemctl --system daemon-reload || :; fi

# 0: removed, not upgraded. A server that is upgraded runs on: what clients hold would be gone with it.
%preun
if [ "$1" = 0 ] && [ -d /run/systemd/system ]; then systemctl --quiet disable --now ticketing.service || :; fi

%postun
if [ -d /run/systemd/system ]; then systemctl --system daemon-reload || :; fi

%files
/usr/bin/ticketing
/usr/lib/ticketing
/usr/lib/systemd/system/ticketing.service
/usr/share/applications/ticketing*.desktop
/usr/share/bash-completion/completions/ticketing
%doc /usr/share/doc/ticketing
/usr/share/icons/hicolor/*/apps/ticketing.*
%doc /usr/share/man/man1/ticketing.1.gz
/usr/share/mime/packages/ticketing.xml
/usr/share/zsh/site-functions/_ticketing
